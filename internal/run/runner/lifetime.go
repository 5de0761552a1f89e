package runner

import (
	"sort"
	"time"

	"seedbed.example/internal/base/reason"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/claims"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/surroundings"
	"seedbed.example/sim"
)

// Data lasts, unless the test states a [Setup.Lifetime]. If data is missing that has got older than a run without faults lets it
// get, a control lets it get as old without any fault. If it vanishes there too, the system is a cache, or has a bug that needs
// no fault. Only its owner knows which, so the verdict is unknown.

// clockSpread returns how much older than it is wrong clocks may make data seem.
func (r *run) clockSpread() time.Duration {
	// Controls let that much time pass, and a given plan may set a clock back by years. No drawn one comes near the limit.
	const most = 15 * time.Minute
	return min(r.injector.ClockSpread(r.phases.faultsEnd-r.phases.origin), most)
}

// ClockError returns how much older than they are wrong clocks may make things seem.
func (c *Client) ClockError() time.Duration { return c.workload.run.clockSpread() }

// MayHaveExpired reports whether the test allows data to be gone by now that was written at a time.
func (c *Client) MayHaveExpired(written time.Duration) bool {
	r := c.workload.run
	return r.claims.MayHaveExpired(r.world.Now()-written, r.clockSpread())
}

// ExcusesAbsence reports whether the test allows an absence that the client has seen, and still sees. If so, the run counts that.
// Otherwise the client must report a violation.
func (c *Client) ExcusesAbsence(a claims.Absence) bool {
	r := c.workload.run
	// Data that is late for a good reason may expire before it appears.
	waited := min(r.world.Now()-a.Missed, r.patience.length())
	a.Missed += max(waited-r.claims.Bound, 0)

	if !r.claims.MayHaveExpired(a.Age(), r.clockSpread()) {
		r.absence = &a
		return false
	}
	watch.Examined(r.world).Count("", evidence.Expired, 1)
	return true
}

// oldestAge returns how old the data of a run may have seemed when some of it was missed.
func (r *run) oldestAge() time.Duration { return r.absence.Missed - r.phases.origin + r.clockSpread() }

// mayLackLifetime reports whether a run may have failed only because its data expires, and the test has not said so.
func (s *series) mayLackLifetime(r *Result) bool {
	if r.run == nil || r.run.absence == nil || r.run.claims.Lifetime > 0 || s.agedData || !s.counts(r) {
		return false
	}
	margin := time.Second // each run takes a moment for its checks
	if s.latest.around.Purpose.IsTrial() {
		// A control for each loss would double the cost of shrinking, and few lifetimes are shorter than this.
		margin = time.Minute
	}
	return r.run.oldestAge() >= r.run.askedSpan+margin
}

// ageData makes the verdict of such a run unknown if controls show that data vanishes without faults.
func (s *series) ageData(failed *Result) (*Result, error) {
	s.agedData = true
	var err error
	vanishes := func(idle time.Duration) bool {
		if err != nil {
			return false
		}
		var control *Result
		control, err = s.aside(s.latest.idling(idle), untilSettled)
		return err == nil && control.run.absence != nil
	}

	// A restart shifts the turns of a job that removes what has expired, so without one that may take up to twice as long.
	longest := 2 * min(failed.run.oldestAge(), sim.MaxTime/8)
	lengths := growing(time.Second, 2, longest)
	// Data that is missing at once is no matter of time.
	if !vanishes(longest) || vanishes(time.Millisecond) {
		return failed, err
	}
	first := sort.Search(len(lengths)-1, func(i int) bool { return vanishes(lengths[i]) })
	failed.run.lackingLifetime = leastLifetime(lengths[first])
	failed.SetUnknown(reason.Newf(reason.Blind, "acknowledged data vanishes within %v, even without any fault. If it must last, that "+
		"is a bug. If it may expire, say how long it lasts at least:\n\n\tsetup.Lifetime = %s",
		lengths[first].Round(time.Second), claims.InGo(failed.run.lackingLifetime)))
	return failed, err
}

// idling returns a run without faults, in which some time passes between the span and the last checks.
func (a attempt) idling(length time.Duration) attempt {
	control := attempt{config: a.config, around: a.around, idlesFor: length}.unread()
	control.around.Purpose, control.around.Sabotage, control.around.Brief = surroundings.Review, "", nil
	c := &control.config
	c.Plan, c.LimitPlan, c.Drawn, c.EventLimit = faults.Plan{}, false, nil, 0
	c.Steps, c.Script = nil, nil
	return control
}

// leastLifetime returns a round lifetime for data that is gone after some time, and still there after half of it.
func leastLifetime(gone time.Duration) time.Duration {
	// The job that removes data may come at any time after its end, so it lasts for at least half as long as it was seen to.
	lifetime := max(gone/4, time.Second)
	if lifetime >= time.Minute {
		return lifetime.Truncate(time.Minute)
	}
	return lifetime.Truncate(time.Second)
}
