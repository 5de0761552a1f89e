package schedules

import "time"

// What a search does besides its seeds has budgets. They are in the cost of runs, which is counted and not measured, so
// that a busy computer gives the same report.
const (
	passingBudget  = 2 * time.Second  // to find an order in which a test passes
	repeatBudget   = time.Second      // to show that a schedule fails each time
	shrinkBudget   = 20 * time.Second // for one failure
	leakBudget     = 5 * time.Second  // to shrink a leak
	sameLeakBudget = time.Second / 2  // to shrink a leak that an earlier test has too
	orderBudget    = 5 * time.Second  // to find the iterations over maps that a failure depends on
	selectBudget   = time.Second      // to find the select that it depends on
	furtherBudget  = 5 * time.Second  // to find a failure without pauses, after one with them
	renewalBudget  = 20 * time.Second // to find a failure whose schedule no longer applies
	sequenceBudget = time.Second      // for tests in sequence, beyond their least share of the seeds
)

// processCost is about that of starting a test binary.
const processCost = 2 * time.Millisecond

// cost estimates the CPU time of one of the runs of a process from what it has done.
func (r *result) cost() time.Duration {
	runs := r.Passed
	if !r.passed() {
		runs++
	}
	pace := r.schedule.pace
	return r.Cost/time.Duration(max(runs, 1))*time.Duration(max(pace.work, 1)) + r.Spin*time.Duration(pace.spin)
}

// affordable returns for how many runs of a cost a budget suffices, within limits of which the upper one prevails.
func affordable[N int | uint64](budget, cost time.Duration, least, most N) N {
	return min(max(N(budget/max(cost, time.Microsecond)), least), most)
}
