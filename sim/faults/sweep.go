package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A site is a distinct place of a run.
type site struct {
	first  Place  // without a fault, and with any Times
	passes []pass // in order
}

// A pass is one of the times that a run came to a site.
type pass struct {
	times int // see [Place]
	at    time.Duration
}

// Sweep watches a world that has not run yet, and will have the faults of base. After the run, places returns an
// element for each distinct place that the servers came to while there could be faults. It consists of plans: base
// with a [Place] for each kind of the profile that applies there, at up to this number of passes.
func (p Profile) Sweep(w *sim.World, shape Shape, base Plan, passes int) (places func() [][]Plan) {
	type key struct {
		Place
		exact string
	}
	var sites []*site
	known, counts := make(map[key]*site), make(map[Place]int) // only looked up
	origin := w.Now()
	byType := slices.Contains(shape.Without, friend.InnerKinds)
	friend.Of(w).AtPasses(func(p *friend.Pass) {
		if p.Now >= origin+shape.Span {
			return
		}
		in, exact := p.Where()
		if p.Kind != "" && !byType {
			in = p.Kind
		}
		place := Place{Node: sim.NodeID(p.Node), Operation: p.Operation, In: in}
		if counts[place]++; in != "" {
			counts[Place{Node: place.Node, Operation: p.Operation}]++ // a Place without In counts all
		}
		s := known[key{place, exact}]
		if s == nil {
			s = &site{first: place}
			known[key{place, exact}], sites = s, append(sites, s)
		}
		s.passes = append(s.passes, pass{counts[place], p.Now - origin})
	})
	allowed := p.Allowance(shape)
	s := sweeper{shape: shape, allowed: allowed, base: base, kinds: allowed.Kinds(), requested: slices.Clone(shape.With)}
	for _, g := range p.generators {
		if g.requested {
			s.requested = append(s.requested, g.kind)
		}
	}
	return func() (all [][]Plan) {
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
	shape     Shape
	allowed   Allowance
	base      Plan
	kinds     []string // that the profile may draw
	outcomes  int      // of crashes so far
	requested []string // see [aim.onRequest]
}

// plans returns those for a site. The passes are spread over the run: at the first one there is little data to lose,
// and after the last one no client may be left to notice.
func (s *sweeper) plans(site *site, passes int) (plans []Plan) {
	passes = min(passes, len(site.passes))
	for i := range passes {
		pass := site.passes[i*len(site.passes)/passes]
		for _, a := range aims {
			f := site.first
			f.Times, f.Then, f.Lasts = pass.times, a.kind, Duration(a.lasts)
			if slices.Contains(a.before, f.Operation) {
				plans = append(plans, s.variants(f, &a, pass.at)...)
			}
			if f.After = true; slices.Contains(a.after, f.Operation) {
				plans = append(plans, s.variants(f, &a, pass.at)...)
			}
		}
	}
	return plans
}

// powerLosses are the ways in which a crash treats writes that were not synced, besides losing all of them. Each
// has many outcomes, so each is tried several times.
var powerLosses = slices.Repeat([]PowerLoss{
	{Tear: choice.Always},
	{Lose: 25 * choice.Percent, Tear: 50 * choice.Percent, Reorder: true},
}, 3)

// variants returns the plans with a fault that begins at about this time, as far as the shape allows them.
func (s *sweeper) variants(f Place, a *aim, at time.Duration) (plans []Plan) {
	add := func(others ...Entry) {
		plan := slices.Concat(s.base, others, Plan{{Fault: f}})
		plan.Sort()
		allowed := !slices.ContainsFunc(others, func(e Entry) bool { return !slices.Contains(s.kinds, KindOf(e.Fault)) })
		if allowed && plan.Check(s.shape) == nil {
			plans = append(plans, plan)
		}
	}
	if !slices.Contains(s.kinds, a.kind) || s.allowed.Excludes("place") ||
		interrupts(a.kind) && s.allowed.Excludes("point") ||
		slices.Contains(a.onRequest, f.Operation) && !slices.Contains(s.requested, a.kind) {
		return nil
	}
	add()
	if a.kind == "crash" && slices.Contains(changes, f.Operation) && f.After != (f.Operation == "sync") {
		for _, loss := range powerLosses {
			s.outcomes++
			f.Outcome = s.outcomes
			add(Entry{Fault: loss})
		}
	}
	if a.lingers {
		later := min(at+a.lasts+s.shape.Span/5, (at+s.shape.Span)/2).Truncate(time.Millisecond)
		add(Entry{At: later, For: 100 * time.Millisecond, Fault: Crash{[]sim.NodeID{f.Node}}})
	}
	return plans
}
