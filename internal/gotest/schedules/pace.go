package schedules

import (
	"context"
	"time"
)

// The runtime knows what synchronization costs, but not what a test computes in between. A loop that hashes "for one
// second" would make a thousand times the rounds that it makes with go test. Such a test gets a pace, which multiplies the
// virtual time of all its work.

// A pace says how many times longer than usual something takes. The zero value is one that has not been chosen yet.
type pace struct {
	work int // all of it
	spin int // only a loop that watches the clock and does not synchronize
}

// Paces are powers of paceStep, so that similar computers choose the same one.
const (
	paceStep    = 4
	slowestPace = 1 << 18
)

// isBehind reports whether a run has used so much more time than it would with go test that it may need a pace.
func isBehind(m meter, used time.Duration) bool {
	const tolerated = 2 * time.Second
	return used > m.Elapsed+tolerated && used > paceStep*m.Cost
}

// paceFor returns the pace with which some work takes about as long on the virtual clock as it really has.
func paceFor(cost, cpu time.Duration) int {
	factor := 1
	for factor < slowestPace && time.Duration(factor)*cost*paceStep/2 < cpu {
		factor *= paceStep
	}
	return factor
}

// pacesAfter returns those to try for a run that has fallen behind. The less a pace slows down the rest of a test, the less
// it endangers its timeouts.
func pacesAfter(r *result) (paces []pace) {
	const shortestLoop = 2 * time.Microsecond // forty rounds
	if r.Spin >= shortestLoop {
		paces = append(paces, pace{spin: paceFor(r.Spin, r.cpu)})
	}
	fitting := paceFor(r.Cost, r.cpu)
	for work := fitting; work > 1 && work >= fitting/paceStep/paceStep; work /= paceStep {
		paces = append(paces, pace{work: work})
	}
	return paces
}

// attemptFirst is attempt for the first run of a test. It sets the pace if the test needs one.
func (t *testSearch) attemptFirst(ctx context.Context, r request) (*result, error) {
	r.unpaced = t.base.Bubble != OfItsOwn && t.base.pace == pace{}
	first, err := t.attempt(ctx, r)
	if err != nil || first.stopped != errBehind {
		return first, err
	}
	t.base.pace = pace{work: 1}
	for _, p := range pacesAfter(first) {
		passes, saves, err := t.tryPace(ctx, p, first)
		if err != nil {
			return nil, err
		}
		if saves {
			t.base.pace, t.Pace = p, max(p.work, p.spin)
		}
		if saves || passes && p.work > 1 { // in the second case, the test is merely expensive
			break
		}
	}
	r.unpaced, r.schedule.pace = false, t.base.pace
	return t.attempt(ctx, r)
}

// tryPace reports whether the test passes at a pace, and at one that is still slower, and whether that saves it work.
func (t *testSearch) tryPace(ctx context.Context, p pace, unpaced *result) (passes, saves bool, err error) {
	var runs [2]*result
	for i, tried := range []pace{{2 * p.work, 2 * p.spin}, p} {
		r := t.request(t.From, listed)
		r.schedule.pace, r.silent = tried, true
		r.unpaced = p.spin > 0 // its long loop may not be the expensive one
		runs[i], err = t.attempt(ctx, r)
		if err != nil || !runs[i].passed() {
			return false, false, err
		}
	}
	return true, paceSaves(unpaced, runs[1], runs[0]), nil
}

// paceSaves reports whether a test does less if its work takes longer. It compares the run that has fallen behind, one at
// a pace, and one at twice that pace.
func paceSaves(unpaced, paced, slower *result) bool {
	if slower.Cost < paced.Cost*9/10 {
		return true
	}

	// Cheap work after the loop can hide that, but not the time that is saved.
	if unpaced.Passed > 0 { // its time is that of more than one run
		return false
	}
	if slower.Cost < paced.Cost {
		return slower.cpu < unpaced.cpu/2
	}

	// A loop with very expensive rounds has so few that the count may not fall at all. Then the time alone decides, by a
	// margin that the load of a computer does not explain.
	return slower.cpu < unpaced.cpu/8
}
