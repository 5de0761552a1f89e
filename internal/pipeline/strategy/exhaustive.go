package strategy

import (
	"fmt"
	"iter"
	"math"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/runspec"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// DefaultDomains are the domains of choices that an exhaustive search varies by
// default: losses, delays and duplicates of messages between
// servers, and crashes of servers.
var DefaultDomains = []string{"network loss", "network delay", "network duplicate", CrashDomain}

// CrashDomain is a pseudo-domain for exhaustive searches: a server may crash
// right after it has sent any message, and restarts 100 ms later.
const CrashDomain = "crash"

const crashLasts = 100 * time.Millisecond

// defaultDeviations is the default maximum of deviations per run.
const defaultDeviations = 2

// maxCandidates limits the memory for candidates: each takes about 200 bytes.
const maxCandidates = 2_000_000

// benignPlan makes the simulation ask the choices of [DefaultDomains]. It has no
// effect while all answers are benign.
var benignPlan = faults.Plan{
	{Fault: faults.Loss{Rate: 50 * choice.Percent}},
	{Fault: faults.Duplicate{Rate: 50 * choice.Percent}},
	{Fault: faults.Delay{Rate: 50 * choice.Percent, By: faults.Duration(200 * time.Millisecond)}},
}

// exhaustive makes every run that deviates from the benign run in at most depth
// choices, breadth first. In the benign run every choice has its benign answer,
// except for the random numbers of nodes and clients: those are from the run of
// the first seed.
//
// The deviations of a run are in the order in which their choices are asked. A
// run is extended only by deviations behind its last one, since the choices
// before that are the same with and without it. So each set of deviations
// occurs once.
//
// A run with the trace hash of an earlier run is a duplicate and is not extended.
// The hash covers sender, receiver, kind and times of each message and the time
// of each timer, but not the contents of messages. If only the network and
// crashes deviate, the contents follow from the rest; with any other domain,
// duplicates are not skipped. The hash does not cover messages in flight at the
// end of a run either. They could make a difference only if a deviation at the
// last moment made the run longer.
type exhaustive struct {
	scenario       *scenarios.Scenario
	base           scenarios.Config
	reduced        []string // the parameters that the search has chosen, as NAME=VALUE
	depth          int
	domains        []string
	skipDuplicates bool

	started  bool        // base is the benign run
	level    []candidate // current runs, all with the same number of deviations
	next     []candidate // runs with one more deviation
	learned  int         // number of outcomes of the level
	seen     map[sim.Hash]position
	limit    int  // max length of next
	full     bool // next is incomplete
	partial  bool // level is incomplete
	complete int  // all runs with at most this number of deviations have been made

	duplicates uint64
	found      map[string]uint64 // number of deviations from the benign run, by domain
}

// A candidate is a run to be made.
type candidate struct {
	deviations []deviation
	last       position // of the last deviation
}

func newExhaustive(h *Options) (Search, error) {
	x := &exhaustive{
		scenario: h.Scenario, base: h.Config, depth: h.Depth, domains: h.Domains, limit: maxCandidates,
		seen: make(map[sim.Hash]position), found: make(map[string]uint64),
	}
	if h.Seeds > 0 {
		x.limit = int(min(h.Seeds, maxCandidates))
	}
	if x.depth == 0 {
		x.depth = defaultDeviations
	}
	if x.domains == nil {
		x.domains = DefaultDomains
	}
	x.skipDuplicates = !slices.ContainsFunc(x.domains, func(d string) bool { return d != CrashDomain && !runspec.IsNetwork(d) })
	x.reduceDefaults()
	x.base.Seed = h.From
	return x, nil
}

func (x *exhaustive) Generation() iter.Seq[scenarios.Config] {
	if !x.started {
		return slices.Values([]scenarios.Config{x.first()})
	}
	x.level, x.next, x.learned, x.partial = x.next, nil, 0, x.full
	if len(x.level) == 0 {
		return nil
	}
	return func(yield func(scenarios.Config) bool) {
		for _, c := range x.level {
			if !yield(x.config(c)) {
				return
			}
		}
	}
}

// first returns the run of the first seed, without faults.
func (x *exhaustive) first() scenarios.Config {
	config := x.base
	config.Plan = faults.Plan{}
	config.Decisions = choice.Record(nil)
	return config
}

// config returns the run of a candidate.
func (x *exhaustive) config(c candidate) scenarios.Config {
	config := x.base
	config.LimitPlan = true // more servers may crash than may be down at the same time
	config.Overrides, config.Plan = slices.Clone(x.base.Overrides), slices.Clone(x.base.Plan)
	for _, d := range c.deviations {
		if d.crash != nil {
			config.Plan = append(config.Plan, faults.Entry{Fault: *d.crash})
		} else {
			config.Overrides = append(config.Overrides, d.answer)
		}
	}
	if len(c.deviations) < x.depth {
		config.Decisions = choice.Record(nil)
	}
	return config
}

func (x *exhaustive) Learn(o *executor.Outcome) {
	if !x.started {
		changed := x.reduceSetup(o)
		if !changed { // otherwise the first run is made again
			x.setBenign(o)
		}
		return
	}
	c := x.level[x.learned]
	x.learned++
	if before, ok := x.seen[o.Hash]; x.skipDuplicates && ok && before <= c.last {
		x.duplicates++
	} else {
		x.seen[o.Hash] = c.last
		x.extend(c, o)
	}
	if x.learned == len(x.level) && !x.partial {
		x.complete = len(c.deviations)
	}
}

// setBenign makes base the benign run, with the random numbers of the first run.
func (x *exhaustive) setBenign(o *executor.Outcome) {
	x.started = true
	calm := choice.Calm(x.base.Seed)
	x.base.Choices = calm.Mode()
	for _, drawn := range o.Config.Decisions.OverridesFor(calm) {
		if drawn.Domain == "rand" { // such as the operations of clients
			x.base.Overrides = append(x.base.Overrides, drawn)
		}
	}
	if x.base.Plan == nil {
		x.base.Plan = benignPlan
	}
	x.next = []candidate{{last: -1}}
}

// extend adds to the next level every run with one more deviation than c, behind
// its last.
func (x *exhaustive) extend(c candidate, o *executor.Outcome) {
	if len(c.deviations) == x.depth {
		return
	}
	servers := o.Nodes
	if servers == 0 {
		servers = math.MaxInt // not known: all nodes
	}
	for at, d := range deviations(o.Config.Decisions.Decisions(), x.domains, servers) {
		if len(c.deviations) == 0 {
			x.found[d.domain()]++
		}
		switch {
		case at <= c.last:
		case len(x.next) == x.limit:
			x.full = true
		default:
			x.next = append(x.next, candidate{append(slices.Clone(c.deviations), d), at})
		}
	}
}

// Figures includes the number of deviations from the benign run in each domain:
// it is 0 for a domain in which the simulation asks no choices.
func (x *exhaustive) Figures() []Figure {
	all := []Figure{{"complete up to depth", uint64(x.complete)}, {"duplicate runs", x.duplicates}}
	for _, domain := range x.domains {
		all = append(all, Figure{domain, x.found[domain]})
	}
	return all
}

func (x *exhaustive) conclude(failed bool) (c Conclusion) {
	if failed {
		return c
	}
	c.Note = fmt.Sprintf("The exhaustive search varies up to %s of these, but no message from or to a client: %s.",
		prose.Count(x.depth, "choice"), strings.Join(x.domains, ", "))
	if len(x.reduced) > 0 {
		c.Note += " It has kept its runs small with " + strings.Join(x.reduced, " ") + ". Set these to search larger ones."
	}
	switch {
	case !x.started || x.full || x.learned < len(x.level) || len(x.next) > 0:
		c.Doubt = reason.Newf(reason.Incomplete, "the search ended early, and is exhaustive only up to depth %d of %d: "+
			"allow more runs, or choose a lower depth", x.complete, x.depth)
	case len(x.found) == 0:
		c.Doubt = reason.New(reason.Untested, "the exhaustive search found no choice to vary, so it tested no fault")
	}
	return c
}
