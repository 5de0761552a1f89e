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
	"seedbed.example/internal/core/choicelog"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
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

// benignFaults make the simulation ask the choices of the network in [DefaultDomains]. They have no
// effect while all answers are benign.
var benignFaults = []faults.Fault{
	faults.Loss{Rate: 50 * choice.Percent},
	faults.Duplicate{Rate: 50 * choice.Percent},
	faults.Delay{Rate: 50 * choice.Percent, By: faults.Duration(200 * time.Millisecond)},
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
	scenario       *runner.Scenario
	base           runner.Config
	reduced        []string // the parameters that the search has chosen, as NAME=VALUE
	depth          int
	domains        []string
	ownDomains     bool // the hunt has named them, which overrules the profile as a parameter does
	skipDuplicates bool

	shape        faults.Shape // of the world; known when the search has started
	mayCrash     bool         // the Setup allows crashes after messages
	unfitProfile string       // the profile, if it has none of the faults that the search varies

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
	asked      bool              // the benign run has a deviation, even if the Setup allows none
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
	x.ownDomains = h.Domains != nil
	if !x.ownDomains {
		x.domains = DefaultDomains
	}
	x.skipDuplicates = !slices.ContainsFunc(x.domains, func(d string) bool { return d != CrashDomain && !runspec.IsNetwork(d) })
	x.reduceDefaults()
	x.base.Seed = h.From
	return x, nil
}

func (x *exhaustive) Generation() iter.Seq[runner.Config] {
	if !x.started {
		return slices.Values([]runner.Config{x.first()})
	}
	x.level, x.next, x.learned, x.partial = x.next, nil, 0, x.full
	if len(x.level) == 0 {
		return nil
	}
	return func(yield func(runner.Config) bool) {
		for _, c := range x.level {
			if !yield(x.config(c)) {
				return
			}
		}
	}
}

// first returns the run of the first seed, with no faults but those of a given plan.
func (x *exhaustive) first() runner.Config {
	config := x.base
	config.Plan = append(faults.Plan{}, config.Plan...) // never nil: that would draw a plan
	config.Decisions = new(choicelog.Recorder)
	return config
}

// config returns the run of a candidate.
func (x *exhaustive) config(c candidate) runner.Config {
	config := x.base
	config.Overrides, config.Plan = slices.Clone(x.base.Overrides), x.planWith(c.deviations)
	for _, d := range c.deviations {
		if d.crash == nil {
			config.Overrides = append(config.Overrides, d.answer)
		}
	}
	if len(c.deviations) < x.depth {
		config.Decisions = new(choicelog.Recorder)
	}
	return config
}

// planWith returns the plan of the benign run with the crashes among some deviations.
func (x *exhaustive) planWith(deviations []deviation) faults.Plan {
	plan := append(faults.Plan{}, x.base.Plan...)
	for _, d := range deviations {
		if d.crash != nil {
			plan = append(plan, faults.Entry{Fault: *d.crash})
		}
	}
	plan.Sort()
	return plan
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
	if o.Terms == nil { // the run has not ended, and neither would the others
		return
	}
	x.base.Overrides = slices.Concat(o.Terms.Answers, x.base.Overrides)
	x.chooseFaults(o.Terms)
	x.next = []candidate{{last: -1}}
}

// chooseFaults restricts the search to the faults that the Setup allows. A given plan stays as it is.
func (x *exhaustive) chooseFaults(terms *executor.Terms) {
	x.shape = terms.Shape
	allowed := terms.Allowance()

	// These are the kinds of the profile in any cluster. What this Setup excludes is left out by the allowance.
	profile, _ := faults.FindProfile(terms.Profile)
	kinds := profile.Kinds(faults.Shape{Nodes: 3, Span: time.Second})
	inProfile := func(f faults.Fault) bool { return x.ownDomains || slices.Contains(kinds, faults.KindOf(f)) }

	var benign faults.Plan
	for _, fault := range benignFaults {
		if inProfile(fault) {
			benign = append(benign, faults.Entry{Fault: fault})
		}
	}
	x.base.Plan = slices.Concat(allowed.Limit(benign), x.base.Plan)

	hasCrashes := inProfile(faults.Crash{})
	x.mayCrash = hasCrashes && allowed.CheckEffects(faults.Plan{{Fault: faults.Point{Then: string(faultkind.Crash)}}}) == nil
	if len(benign) == 0 && !hasCrashes {
		x.unfitProfile = string(terms.Profile)
	}
}

// permits reports whether the Setup allows a run whose last deviation is new. A crash may hit a reliable server, or take
// more servers down than Setup.MaxDown allows.
func (x *exhaustive) permits(deviations []deviation) bool {
	if deviations[len(deviations)-1].crash == nil {
		return true
	}
	return x.mayCrash && x.planWith(deviations).Check(x.shape) == nil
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
		if at <= c.last {
			continue
		}
		if len(c.deviations) == 0 {
			x.asked = true
		}
		extended := append(slices.Clone(c.deviations), d)
		if !x.permits(extended) {
			continue
		}
		if len(c.deviations) == 0 {
			x.found[d.domain()]++
		}
		if len(x.next) == x.limit {
			x.full = true
		} else {
			x.next = append(x.next, candidate{extended, at})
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
	varied := slices.DeleteFunc(slices.Clone(x.domains), func(domain string) bool { return x.found[domain] == 0 })
	switch {
	case len(varied) > 0:
		c.Note = fmt.Sprintf("The exhaustive search varies up to %s of these, but no message from or to a client: %s.",
			prose.Count(x.depth, "choice"), strings.Join(varied, ", "))
	case x.unfitProfile != "":
		c.Note = fmt.Sprintf("The exhaustive search has varied nothing, since the profile %s has no crashes and no faults "+
			"of messages. Set the parameter faults to chaos for those.", x.unfitProfile)
	default:
		c.Note = "The exhaustive search has varied nothing."
	}
	if len(x.reduced) > 0 {
		c.Note += " It has kept its runs small with " + strings.Join(x.reduced, " ") + ". Set these to search larger ones."
	}
	switch {
	case !x.started || x.full || x.learned < len(x.level) || len(x.next) > 0:
		c.Doubt = reason.Newf(reason.Incomplete, "the search ended early, and is exhaustive only up to depth %d of %d: "+
			"allow more runs, or choose a lower depth", x.complete, x.depth)
	case !x.asked: // a Setup that forbids the faults has got what it asks for
		c.Doubt = reason.New(reason.Untested, "the exhaustive search found no choice to vary, so it tested no fault")
	}
	return c
}
