package replayer

import (
	"seedbed.example/internal/pipeline/executor"
	"seedbed.example/internal/pipeline/runspec"
	"seedbed.example/scenarios"
)

// The search near a saved run is limited by runs and events, not by time, so that its result is the same on every
// computer.
const (
	nearbyRuns        = 20_000
	nearbyMachineRuns = 200
	nearbyEvents      = 40_000_000
)

const (
	// A search is long enough to expect the failure this often, since its rate is known only roughly, and changes with the
	// code.
	expectedFailures = 10

	// With fewer expected failures, a search misses a bug more often than once in twenty times.
	convincingFailures = 3
)

// A budget is the length of a search near a saved run.
type budget struct {
	runs   int
	events uint64
	wide   bool // see wideTurns
}

// isCostly reports whether a run has real code, and so takes many times as long as one of state machines.
func isCostly(r *scenarios.Result) bool {
	return r.World.HasMachines() || executor.HasPrograms(r) || executor.HasDatabase(r)
}

// budget returns the search that the failure needs. Somebody waits for it after the fix, so it is no longer than that.
// Renamed says that names of the file must be guessed.
func (r savedRun) budget(costly, renamed bool) budget {
	least, most := 200, nearbyRuns
	if costly {
		least, most = 10, nearbyMachineRuns
	}
	b := budget{events: nearbyEvents}
	switch {
	case r.Mistake != "": // it is known to be there
		b.runs, b.wide = most, true
	case r.Search == nil:
		const eventsPerRun, mostGuessed = 5000, 40
		difficulty := r.guessDifficulty(least, mostGuessed)
		b.runs, b.wide = least*difficulty, difficulty >= 4
		if !costly {
			b.events = uint64(b.runs) * eventsPerRun
		}
	case r.Search.Failures == 0:
		b.runs, b.wide = most, r.Search.Original != nil
	default:
		b.runs, b.wide = max(r.runsFor(expectedFailures), least), r.Search.Original != nil
	}
	if renamed { // most guesses are wrong
		b.runs = max(runsPerBestGuess*min(b.runs, most), 10*least)
		b.events = nearbyEvents
	}
	b.runs = min(b.runs, most)
	return b
}

// runsFor returns in how many runs a measured failure is expected so many times.
func (r savedRun) runsFor(failures int) int { return failures * r.Search.Runs / r.Search.Failures }

// guessDifficulty returns how many times the least number of runs a file without a measurement gets.
func (r savedRun) guessDifficulty(least, most int) int {
	// What shrinking could not remove must all come together.
	const choicesPerFault = 8
	choices := 0
	for _, o := range r.Overrides {
		if _, ok := runspec.ClientOf(o.Key); !ok {
			choices++
		}
	}
	coincidences := len(r.Plan) + choices/choicesPerFault
	difficulty := 1 << min(max(coincidences-1, 0), 10)

	// Most hunts count their seeds from 0, so the seed says how long this one took. A larger one was chosen otherwise.
	const longestHunt = 100_000
	if r.Seed < longestHunt {
		difficulty = max(difficulty, convincingFailures*int(r.Seed)/least)
	}
	return min(difficulty, most)
}
