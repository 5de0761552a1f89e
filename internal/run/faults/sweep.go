package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A site is a distinct place of a run.
type site struct {
	first  Place  // without a fault, and with any Times
	passes []pass // in order
	stack  string // see [engine.Operation.Where]
	tears  bool   // it is a write of a node that a crash can tear, and the sweep follows that up
}

// A pass is one of the times that a run came to a site.
type pass struct {
	times int // see [Place]
	at    time.Duration
}

// Sweep watches a world that has not run yet, and will have the faults of base. After the run, places returns an
// element for each distinct place that the servers came to while there could be faults. It consists of plans: base
// with a [Place] for each kind of the profile that applies there, at up to this number of passes.
func (p Profile) Sweep(w *engine.World, shape Shape, base Plan, passes int) (places func() [][]Plan) {
	type key struct {
		Place
		exact string
	}
	var sites []*site
	known, counts := make(map[key]*site), make(map[Place]int) // only looked up
	origin := w.Now()
	watch.AtOperations(w, func(p *engine.Operation) {
		if p.Now >= origin+shape.Span {
			return
		}
		in, exact := p.Where()
		if p.Kind != "" {
			in = p.Kind
		}
		place := Place{Node: sim.NodeID(p.Node), Operation: string(p.Op), In: in}
		if counts[place]++; in != "" {
			counts[Place{Node: place.Node, Operation: string(p.Op)}]++ // a Place without In counts all
		}
		s := known[key{place, exact}]
		if s == nil {
			s = &site{first: place, stack: exact, tears: p.Tearable}
			known[key{place, exact}], sites = s, append(sites, s)
		}
		s.passes = append(s.passes, pass{counts[place], p.Now - origin})
	})
	allowed := p.Allowance(shape)
	s := sweeper{shape: shape, allowed: allowed, base: base, kinds: allowed.Kinds()}
	return func() (all [][]Plan) {
		s.sites = sites
		for _, site := range sites {
			if plans := s.plans(site, passes); len(plans) > 0 {
				all = append(all, plans)
			}
		}
		return all
	}
}

// A sweeper makes the plans of a sweep.
type sweeper struct {
	shape    Shape
	allowed  Allowance
	base     Plan
	sites    []*site
	kinds    []faultkind.ID // that the profile may draw
	outcomes int            // of crashes so far
}

// plans returns those for a site. The passes are spread over the run: at the first one there is little data to lose,
// and after the last one no client may be left to notice.
func (s *sweeper) plans(site *site, passes int) (plans []Plan) {
	for _, pass := range site.spread(passes) {
		for _, a := range aims {
			f := site.first
			f.Times, f.Then, f.Lasts = pass.times, string(a.kind), Duration(a.lasts)
			if slices.Contains(a.before, f.op()) {
				plans = append(plans, s.variants(f, &a, pass.at)...)
			}
			f.After = true
			if slices.Contains(a.after, f.op()) {
				plans = append(plans, s.variants(f, &a, pass.at)...)
			}
		}
	}
	if site.tears {
		plans = append(plans, s.tornWrites(site, passes)...)
	}
	return plans
}

// spread returns up to n passes of the site, at even distances.
func (s *site) spread(n int) (passes []pass) {
	n = min(n, len(s.passes))
	for i := range n {
		passes = append(passes, s.passes[i*len(s.passes)/n])
	}
	return passes
}

// powerLosses are the ways in which a crash treats writes that were not synced, besides losing all of them. Each
// has many outcomes, so each is tried several times.
var powerLosses = slices.Repeat([]PowerLoss{
	{Tear: choice.Always},
	{Lose: 25 * choice.Percent, Tear: 50 * choice.Percent, Reorder: true},
}, 3)

// tries reports whether the sweep has a kind of fault.
func (s *sweeper) tries(a *aim) bool {
	if interrupts(a.kind) && s.allowed.Excludes(faultkind.Point) {
		return false
	}
	return slices.Contains(s.kinds, a.kind) && !s.allowed.Excludes(faultkind.Place)
}

// add appends the plan with a fault at a place and some others, if the shape allows it.
func (s *sweeper) add(plans []Plan, f Place, others ...Entry) []Plan {
	plan := slices.Concat(s.base, others, Plan{{Fault: f}})
	plan.Sort()
	forbidden := func(e Entry) bool {
		return KindOf(e.Fault) != faultkind.Place && !slices.Contains(s.kinds, KindOf(e.Fault))
	}
	if slices.ContainsFunc(others, forbidden) || plan.Check(s.shape) != nil {
		return plans
	}
	return append(plans, plan)
}

// variants returns the plans with a fault that begins at about this time, as far as the shape allows them.
func (s *sweeper) variants(f Place, a *aim, at time.Duration) (plans []Plan) {
	if !s.tries(a) {
		return nil
	}
	plans = s.add(plans, f)
	if a.kind == faultkind.Crash && slices.Contains(changes, f.op()) && f.After != (f.op() == opkind.Sync) {
		for _, loss := range powerLosses {
			s.outcomes++
			f.Outcome = s.outcomes
			plans = s.add(plans, f, Entry{Fault: loss})
		}
	}
	if a.lingers {
		later := min(at+a.lasts+s.shape.Span/5, (at+s.shape.Span)/2).Truncate(time.Millisecond)
		plans = s.add(plans, f, Entry{At: later, For: 100 * time.Millisecond, Fault: Crash{[]sim.NodeID{f.Node}}})
	}
	return plans
}
