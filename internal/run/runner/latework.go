package runner

import (
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim/choice"
)

// A job that runs each minute meets no fault in a span of seconds. So some runs of a service look for such late work: see
// background.go. If one holds and has found some, it is made again with one more fault, which waits for that work beyond the
// span. A service without late work keeps its runs, and pays only for being watched.

// A lateFault is what a run that has found late work passes on to its repetition.
type lateFault struct {
	entry faults.Entry

	// ifMissed is the evidence of the repetition if the fault does not strike. It is empty if that would not show that the
	// work is out of reach: the first run may have had more jobs.
	ifMissed evidence.LateWork
}

// watchBackground lets one of four runs of the default search look for late work.
func (r *run) watchBackground(plan faults.Plan) {
	isSearch := r.drawsPlan && r.setup.ownPlan == nil && r.setup.Faults == "mix" && r.config.Source == nil
	isOrdinary := r.lateFault == nil && r.around.Sabotage == "" && r.around.Script == nil && r.config.Sweep == 0
	// It may show only in the run that clients of the test's own send requests.
	mayBeService := r.isService() || ability.Any(r.world, ability.Connect) && r.setup.Workload.Store == nil
	if !isSearch || !isOrdinary || !mayBeService {
		return
	}
	if slices.ContainsFunc(plan, outlastsItsEntry) || choice.NewStream(r.source, "plan", "late work").N(4) != 1 {
		return
	}
	r.background = newBackgroundWatch(r, r.latePlanner().serversWithDisks())
}

// outlastsItsEntry reports whether the fault of an entry can't be made to end with the span.
func outlastsItsEntry(e faults.Entry) bool {
	switch e.Fault.(type) {
	case faults.Outage, faults.Action, faults.Upgrade, faults.Rollback:
		return true
	}
	return false
}

// latePlanner returns the planner of a late fault. Its choices begin anew with each call.
func (r *run) latePlanner() *planner {
	shape := r.shape()
	shape.Span -= r.origin
	profile, _ := faults.FindProfile(r.setup.Faults)
	return r.newPlanner(choice.NewStream(r.source, "plan", "late fault"), profile, shape)
}

// decideLateFault draws the fault for the repetition of a run that has watched its servers. If there is none, it returns
// what the run has shown instead.
func (r *run) decideLateFault() (*lateFault, evidence.LateWork) {
	if !r.isService() {
		return nil, evidence.LateWork{}
	}
	p := r.latePlanner()
	sites := r.background.lateSites()
	withoutFault := evidence.LateWork{Runs: 1}
	if len(sites) > 0 {
		withoutFault = r.missedWork(sites[0])
	}
	// Faults reach the code of a retry within the span too. So it gets fewer runs, and never counts as missed.
	if p.N(2) == 1 {
		sites = append(sites, r.background.retrySites()...)
	}
	sites = slices.DeleteFunc(sites, func(s *siteVisits) bool { return len(p.faultsAt(s.site, 1, 0)) == 0 })
	if len(sites) == 0 || !p.allowsOvertime() {
		return nil, withoutFault
	}

	target := drawOne(p, sites...)
	// Most faults strike early in a batch, since the repetition may have fewer jobs.
	visit := p.N(min(uint64(len(target.later)), 1<<p.N(5)))
	// Skipped time has only delayed the visit. But jitter and restarts may differ in the repetition.
	waits := (target.later[visit] - r.setup.Span) * 3 / 2
	waits = waits.Truncate(time.Second) + 2*time.Second
	waits = min(waits, r.longestWait())
	fault := drawOne(p, p.faultsAt(target.site, int(visit)+1, faults.Duration(waits))...)

	late := &lateFault{entry: faults.Entry{At: p.shape.Span - time.Millisecond, Fault: fault}}
	if visit == 0 && !r.background.isInFaultPhase(target) {
		late.ifMissed = r.missedWork(target)
	}
	return late, evidence.LateWork{}
}

// longestWait returns for how long a fault may wait. Other runs may take as long, so nothing has to last longer than before.
func (r *run) longestWait() time.Duration {
	const mostInPlans = 24 * time.Hour
	return min(max(longestOutage, r.setup.Bound), mostInPlans)
}

// missedWork returns the evidence of a run in which no fault has reached a site.
func (r *run) missedWork(s *siteVisits) evidence.LateWork {
	where := r.world.Name(s.server)
	if s.receiver != 0 {
		where += " with " + r.world.Name(s.receiver)
	} else if s.location != "" {
		where += " in " + s.location
	}
	return evidence.LateWork{Runs: 1, Missed: 1, By: (s.later[0] - r.origin).Round(time.Second), Where: where}
}

// faultsAt returns the faults that the test allows at a numbered visit of a site.
func (p *planner) faultsAt(s site, times int, waits faults.Duration) (all []faults.Fault) {
	if slices.Contains(p.shape.APIs, s.receiver) && p.draws("api") {
		all = append(all,
			faults.API{Node: s.receiver, Then: "503", Times: times, Waits: waits},
			faults.API{Node: s.receiver, Then: "unanswered", Times: times, Waits: waits})
	}
	if s.operation == commit && p.draws("dbcommit") {
		all = append(all,
			faults.DBCommit{Node: s.server, When: "before", Times: times, Waits: waits},
			faults.DBCommit{Node: s.server, When: "after", Times: times, Waits: waits})
	}
	if s.operation == commit || p.allowed.Excludes("place") {
		return all
	}

	place := faults.Place{Node: s.server, Operation: s.operation, In: s.location, To: s.receiver, Times: times, Waits: waits}
	add := func(kind string, after bool, lasts faults.Duration) {
		if p.draws(kind) {
			place.Then, place.After, place.Lasts = kind, after, lasts
			all = append(all, place)
		}
	}
	if !p.allowed.Excludes("point") {
		for _, kind := range []string{"kill", "crash"} {
			add(kind, false, briefly)
			add(kind, true, briefly)
		}
	}
	switch s.operation {
	case "send":
		add("reset", false, 0)
	case "create", "write":
		add("diskfull", false, briefly)
	}
	return all
}

// withLateFault adds the fault of a repetition to the plan that it has drawn. The other faults still end with the span. They
// stay, since the late work may be a retry that one of them has caused.
func (r *run) withLateFault(plan faults.Plan) faults.Plan {
	if r.lateFault == nil || !r.drawsPlan {
		return plan
	}
	plan = slices.Clone(plan)
	for i, e := range plan {
		switch e.Fault.(type) {
		case faults.PowerLoss, faults.LongValues, faults.Steady: // they do nothing by themselves
			continue
		}
		left := r.setup.Span - e.At
		if e.For == 0 || e.For > left {
			plan[i].For = left
		}
	}
	plan = append(plan, r.lateFault.entry)
	plan.Sort()
	return r.allowance().Limit(plan)
}

// lateWorkEvidence returns what the run has shown about the reach of the search.
func (r *run) lateWorkEvidence() evidence.LateWork {
	switch {
	case r.background != nil:
		_, shown := r.decideLateFault()
		return shown
	case r.lateFault == nil:
		return evidence.LateWork{}
	case r.overtime.planned() && !r.hasWaitingFault():
		return evidence.LateWork{Runs: r.lateFault.ifMissed.Runs}
	}
	return r.lateFault.ifMissed
}

// missesLateWork reports whether a run holds that has found work which a fault could reach by waiting.
func (s *series) missesLateWork(r *Result) bool {
	if r.Verdict != checkers.Holds || r.hurried || r.run == nil || r.run.background == nil {
		return false
	}
	late, _ := r.run.decideLateFault()
	return late != nil
}

func (s *series) strikeLateWork(r *Result) (*Result, error) {
	s.start.lateFault, _ = r.run.decideLateFault()
	return s.begin()
}
