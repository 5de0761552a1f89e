package shrinker

import "seedbed.example/internal/run/runner"

// DefaultShrinkRuns is the most runs that a shrink makes by default. There are fewer if the runs are long or costly.
const DefaultShrinkRuns = 30_000

// A budget limits a shrink. It counts work and not time, so that a busy computer gives the same result.
type budget struct {
	runs int
	work uint64 // of all runs together, in events: see [executor.Outcome.Work]

	// patience, unless it is 0, ends the shrink after so much work in vain.
	patience uint64

	// enough, unless it is 0, replaces runs once the run is tiny. The rest would go to single latencies.
	enough int

	// passingRuns, unless it is 0, limits the work to that of so many runs that hold. Runs that need an outage of minutes
	// have many times as many.
	passingRuns uint64
}

// The default budgets. Each is about half a minute of one core at most, since an event of real code costs much more than one of a
// state machine, and so does the start of a process or a database.
var (
	nodesBudget    = budget{runs: DefaultShrinkRuns, work: 8_000_000}
	machinesBudget = budget{runs: 5000, work: 6_000_000, patience: 1_500_000}
	programsBudget = budget{runs: 2000, work: 2_000_000, patience: 500_000}
	databaseBudget = budget{runs: 300, work: 1_000_000, patience: 300_000, enough: 90}

	// A list of steps is made of the result, and deleting steps gains more than further random runs.
	beforeListBudget = budget{runs: DefaultShrinkRuns, work: 4_000_000}

	// Only a large world has a long stall, and its events cost the most. Its list is shrunk with cheaper trials.
	longStallBudget = budget{runs: DefaultShrinkRuns, work: 800_000}
)

// leastRuns are made however long they are. With fewer, a shrink could not even remove the faults of a long plan.
const leastRuns = 50

// Runs that are very long get only so many, once they have used the budget several times over.
const fewestRuns, mostOverdraft = 15, 2

// runsInVain is how many candidates in a row must have held before a shrink gives up. Delta debugging tries that many
// halves and quarters without success, and then goes on well.
const runsInVain = 25

// spent reports whether the budget of the shrink is used up.
func (sh *shrinker) spent() bool {
	b, runs := &sh.budget, sh.shrunk.Runs
	if b.enough > 0 && runs >= b.enough && sizeOf(sh.shrunk.Result).tiny() {
		return true
	}
	if b.passingRuns > 0 && sh.passingWork > 0 && runs >= leastRuns/2 && sh.work >= b.passingRuns*sh.passingWork {
		return true
	}
	if b.patience > 0 && runs-sh.gained.runs >= runsInVain && sh.work-sh.gained.work >= b.patience {
		return true
	}
	if runs >= fewestRuns && sh.work/mostOverdraft >= b.work {
		return true
	}
	return runs >= b.runs || runs >= leastRuns && sh.work >= b.work
}

// newBudget returns the budget for the runs of this shrink.
func (sh *shrinker) newBudget() budget {
	b := nodesBudget
	switch {
	case sh.database:
		b = databaseBudget
	case sh.programs:
		b = programsBudget
	case sh.machines:
		b = machinesBudget
	case sh.longStall:
		b = longStallBudget
	case sh.endsInList():
		b = beforeListBudget
	}
	if sh.Runs > 0 {
		return budget{runs: sh.Runs, work: ^uint64(0)}
	}
	if sh.Patient {
		const factor = 4
		return budget{runs: b.runs, work: factor * b.work}
	}
	if sh.service && sh.Search > 0 {
		b = b.inProportionTo(sh.Search, sh.Searched)
	}
	b.runs = max(b.runs/max(sh.Haste, 1), leastRuns)
	b.work /= uint64(max(sh.Haste, 1))
	return b
}

// inProportionTo returns the budget for a service whose search has a number of runs, of which some have been made. Those,
// the shrink and the report together are to cost at most three times as much as a search that passes.
func (b budget) inProportionTo(search, searched uint64) budget {
	forReport := search / 4
	left := 3*search - min(searched, search) - forReport
	b.runs = int(min(uint64(b.runs), left))
	b.passingRuns = max(left, leastRuns)

	enough := max(int(min(uint64(b.runs), search*3/4)), leastRuns)
	if b.enough == 0 || enough < b.enough {
		b.enough = enough
	}
	return b
}

// running reports whether the shrink may make further runs.
func (sh *shrinker) running() bool {
	return sh.ctx.Err() == nil && !sh.spent() && sh.stuck() == nil
}

// keep notes that the best run has changed. That may be a step back: the search goes on from random runs, and tries
// shorter bounds. So the smallest run that really fails is kept apart, for a shrink that ends in the middle of a step.
func (sh *shrinker) keep() {
	r, before := sh.shrunk.Result, sh.smallest.shrunk.Result
	if r.Values["bound"] != before.Values["bound"] || sizeOf(before).less(sizeOf(r)) || !sh.isFitToSave(&sh.best) {
		return
	}
	smaller := sizeOf(r).less(sizeOf(before))
	if !smaller && !sh.costly() { // with real code, a run of the same size may be the last that is fit
		return
	}
	sh.smallest = sh.state
	if sh.hasty {
		sh.hastyTrail = append(sh.hastyTrail, sh.best)
	}
	if smaller && sh.Smaller != nil {
		sh.offer(r)
	}
}

// offer gives a run to [Shrink.Smaller]. A hasty candidate is not the run that its file would give, and may fail only because
// it has skipped time, so it is repeated first. That is costly, and is done only each time that the size has halved.
func (sh *shrinker) offer(r *runner.Result) {
	if !sh.hasty {
		sh.Smaller(r)
		return
	}
	size := sizeOf(r)
	doubled := Size{Faults: 2 * size.Faults, Operations: 2 * size.Operations}
	if sh.offered.less(doubled) || !sh.running() {
		return
	}
	sh.offered = size
	patient, _ := sh.executor().Confirm(sh.ctx, r) // it is nil after an error, and then the earlier file stays
	if sh.reproduces(patient) {
		sh.Smaller(patient)
	}
}

// isFitToSave reports whether the file of a run is small enough to commit. On its way from a seed to a few choices, a run
// with real code has thousands, each of which takes a line.
func (sh *shrinker) isFitToSave(config *runner.Config) bool {
	const mostOverrides = 400 // some 60 KB
	return !sh.costly() || len(config.Overrides) <= max(mostOverrides, len(sh.start.Overrides))
}

// sizeOf returns the size of a run, without its choices.
func sizeOf(r *runner.Result) Size {
	return Size{Nodes: r.Servers, Faults: len(r.Plan), Operations: r.Operations}
}
