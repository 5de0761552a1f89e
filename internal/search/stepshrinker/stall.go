package stepshrinker

import (
	"slices"
	"time"

	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
)

func stalls(r *runner.Result) bool { return checkname.Is(r.Violations[0].Checker, checkname.Liveness) }

// startsOfStall returns the lists that may lead into a stall. Late messages still arrive when the faults have ended, and
// the stall may begin only after those. So some lists go on beyond the span, until they have become shorter.
func startsOfStall(failed *runner.Result, plans []faults.Plan, steps []steplist.Step, latest time.Duration) (starts []start) {
	for _, beyond := range []time.Duration{0, time.Second, 3 * time.Second} {
		end := failed.Span() + beyond
		for _, plan := range plans {
			s := newStart(plan, before(end, steps), steplist.ListHealed, max(latest, end))
			s.advances = true
			starts = append(starts, s)
		}
	}
	return starts
}

// keepsAway reports whether an entry stops a server or cuts it off, up to the end of the span. Unless that server is in
// the core, it then does so for ever.
func (m *minimizer) keepsAway(e faults.Entry) bool {
	kind := faults.KindOf(e.Fault)
	stops := kind == faultkind.Pause || endsNode(kind) || isStep(kind) && hasEffect(faults.Plan{e}, steplist.Loss)
	return stops && (e.For == 0 || m.origin+e.At+e.For >= m.span)
}

// advanceLastingFaults lets the faults that outlast the span begin as soon as a list has ended. A stall often needs a server
// that stays away. If that fault kept its time, the server would end the stall of each list that is shorter.
func (m *minimizer) advanceLastingFaults(c candidate) candidate {
	lasts := func(e faults.Entry) bool { return e.At > 0 && m.keepsAway(e) }
	if !m.advances || !slices.ContainsFunc(c.plan, lasts) {
		return c
	}
	listOnly := m.trial
	listOnly.Extent = steplist.ListOnly
	played, _ := m.play(c, listOnly)
	taken := played.taken
	if len(taken) == 0 {
		return c
	}
	afterList := taken[len(taken)-1].Time - m.origin + time.Microsecond
	c.plan = slices.Clone(c.plan)
	for i, e := range c.plan {
		if !lasts(e) || e.At <= afterList {
			continue
		}
		if e.For > 0 {
			c.plan[i].For += e.At - afterList
		}
		c.plan[i].At = afterList
	}
	return c
}
