package schedules

import (
	"context"
	"time"
)

// The runtime knows what synchronization costs, but not what a test computes in between. A loop that hashes "for one
// second" would make a thousand times the rounds that it makes with go test. Such a test gets a pace, which multiplies the
// virtual time of all its work.

// Paces are powers of paceStep, so that similar computers choose the same one.
const (
	paceStep    = 4
	slowestPace = 1 << 16
)

// isBehind reports whether a run has used so much more time than it would with go test that it may need a pace.
func isBehind(m meter, used time.Duration) bool {
	const tolerated = 2 * time.Second
	return used > m.Elapsed+tolerated && used > paceStep*m.Cost
}

// paceFor returns the pace with which some work takes about as long on the virtual clock as it really has.
func paceFor(cost, cpu time.Duration) int {
	pace := 1
	for pace < slowestPace && time.Duration(pace)*cost*paceStep/2 < cpu {
		pace *= paceStep
	}
	return pace
}

// attemptFirst is attempt for the first run of a test. It sets the pace if the test needs one.
func (t *testSearch) attemptFirst(ctx context.Context, r request) (*result, error) {
	r.unpaced = t.base.Bubble != OfItsOwn && t.base.pace == 0
	first, err := t.attempt(ctx, r)
	if err != nil || first.stopped != errBehind {
		return first, err
	}
	pace := paceFor(first.Cost, first.cpu)
	helps, err := t.worksLessAt(ctx, pace)
	if err != nil {
		return nil, err
	}
	t.base.pace = 1
	if helps {
		t.base.pace, t.Pace = pace, pace
	}
	r.unpaced, r.schedule.pace = false, t.base.pace
	return t.attempt(ctx, r)
}

// worksLessAt reports whether a pace saves the test work. Otherwise the test is merely expensive, and a pace would only
// endanger its timeouts. It must also pass on a computer that is still slower.
func (t *testSearch) worksLessAt(ctx context.Context, pace int) (bool, error) {
	if pace == 1 {
		return false, nil
	}
	var costs [2]time.Duration
	for i := range costs {
		r := t.request(t.From, listed)
		r.schedule.pace, r.silent = pace<<i, true
		found, err := t.attempt(ctx, r)
		if err != nil || !found.passed() {
			return false, err
		}
		costs[i] = found.Cost
	}
	return costs[1] < costs[0]*9/10, nil
}
