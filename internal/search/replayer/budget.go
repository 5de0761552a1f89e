package replayer

import "seedbed.example/internal/run/runner"

// Every test makes the search for each of its saved failures, so that is short. It is limited by runs and events, and not by
// time, so that its result is the same on every computer.
const (
	guessRuns   = 200
	guessEvents = 150_000

	leastGuesses = 10 // however long their runs are

	nearbyRuns        = 200
	nearbyMachineRuns = 8
	nearbyEvents      = 500_000

	// The steps of a list find far more than runs near its plan, which then get only so many events.
	eventsBesideList = 20_000
)

// A budget is the length of a search.
type budget struct {
	runs   int
	events uint64
}

// wholeBudgets is how many saved failures of a test get a whole search each. More of them share that much.
const wholeBudgets = 10

// share returns the part of a budget that one saved failure gets.
func (o Options) share(b budget) budget {
	files := max(o.Files, wholeBudgets)
	return budget{runs: max(b.runs*wholeBudgets/files, 1), events: b.events * wholeBudgets / uint64(files)}
}

// isCostly reports whether a run has real code, and so takes many times as long as one of state machines.
func isCostly(r *runner.Result) bool {
	return !r.Inventory().IsEmpty()
}

// nearbyBudget returns the length of the search near the plan.
func (s *search) nearbyBudget() budget {
	const manyEvents = 40_000_000
	costly := isCostly(s.replay.Result)
	b := budget{nearbyRuns, nearbyEvents}
	switch {
	case s.expectsFailure() && costly:
		return budget{nearbyRuns, manyEvents}
	case s.expectsFailure():
		return budget{100 * nearbyRuns, manyEvents}
	case costly:
		b = budget{nearbyMachineRuns, manyEvents}
	case s.Listed != nil:
		b.events = eventsBesideList
	}
	b = s.how.share(b)
	if len(s.gone) > 0 { // most runs have wrong guesses at those names
		b.runs *= runsPerBestGuess
	}
	return b
}
