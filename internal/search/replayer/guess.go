package replayer

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/checkname"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/sim/choice"
)

// A list of steps holds causes, and hardly any times. So it outlives most changes of the code, if it is played with the right
// guesses about what is new. There are few of those, so each run draws its own.

// playGuesses plays the list until a run fails. Lists has it with each numbering of its nodes, the most likely first.
// Each of those is played once as it is, and the one of which most steps apply gets the other runs.
func (s *search) playGuesses(ctx context.Context, lists []savedRun, b budget) error {
	best, mostApplied := lists[0], 0
	nth := func(run int) runner.Config {
		if run < len(lists) {
			return lists[run].guessed(steplist.Guess{})
		}
		return best.nthGuess(run-len(lists), s.drawsOfGuess(run))
	}
	err := s.tryGuesses(ctx, b, nth, func(run int, result *runner.Result) {
		applied := len(s.Listed.List) - len(skippedOf(s.Listed.List, result))
		s.steps, s.applied = len(s.Listed.List), max(s.applied, applied)
		if run < len(lists) && applied > mostApplied {
			best, mostApplied = lists[run], applied
		}
	})
	if s.found != nil {
		s.found = s.withoutGuess(ctx, s.found)
	}
	return err
}

// tryGuesses makes the runs that nth returns until one fails, and shows each result to note.
func (s *search) tryGuesses(ctx context.Context, b budget, nth func(run int) runner.Config, note func(run int, r *runner.Result)) error {
	var events uint64
	for run := 0; run < b.runs && (events < b.events || run < leastGuesses) && s.found == nil; run++ {
		result, err := s.how.executor().Try(ctx, nth(run))
		if err := fatal(ctx, err); err != nil {
			return err
		}
		if err != nil {
			continue
		}
		s.guesses++
		events += result.Counts.Events
		note(run, result)
		if s.fails(result.Violations) {
			s.found, s.renewal = result, "its steps fail when they are fitted to today's code"
		}
		s.showProgress()
	}
	return ctx.Err()
}

// drawsOfGuess returns the random numbers from which the guess of a run is made.
func (s *search) drawsOfGuess(run int) *choice.Stream {
	return choice.NewStream(choice.Seed(s.first+run), "renewal", "guesses")
}

// nthGuess returns a run of the list with guesses about new names, other timeouts and another workload.
func (r savedRun) nthGuess(n int, draw *choice.Stream) runner.Config {
	if n < len(retimings) {
		config := r.guessed(steplist.Guess{})
		retimings[n](config.Steps)
		return config
	}
	config := r.guessed(drawGuess(draw))
	list := config.Steps
	if n%2 == 0 {
		removeWaits(list)
	}
	if draw.N(4) == 0 {
		list.Guess.Relative = true
	} else {
		scaleTimes(list, drawScale(draw))
	}
	// The failure has not needed these faults. But with other timeouts it may, to keep the order of its steps.
	if draw.N(4) > 0 {
		list.Without, list.Punctual = nil, nil
	}
	if draw.N(2) == 0 {
		repeatOperations(list, 1+int(draw.N(4)))
		config.Seed, config.Choices, config.Overrides = draw.N(1<<32), seeded(config.Choices), nil
		config.Parameters = maps.Clone(config.Parameters)
		delete(config.Parameters, "operations") // which the shrinker may have lowered
	}
	return config
}

// drawGuess draws what is guessed about new names, and how late timers are.
func drawGuess(draw *choice.Stream) steplist.Guess {
	guess := steplist.Guess{
		Seed:    draw.N(1 << 62),
		Percent: []uint64{0, 50, 50, 100}[draw.N(4)],
		Soon:    []time.Duration{0, 1, 2, 4, 8, 16, 32, 64}[draw.N(8)] * time.Millisecond,
		Patient: draw.N(2) == 0,
	}
	if draw.N(2) == 0 {
		guess.Lag = time.Millisecond << draw.N(8)
	}
	return guess
}

// guessed returns the run of the list with a guess.
func (r savedRun) guessed(guess steplist.Guess) runner.Config {
	config := r.Reported()
	config.Steps.Guess = &guess
	return config
}

// repeatOperations lets clients send several new operations for each one of a list, whose steps then pick among their
// messages.
func repeatOperations(list *steplist.List, times int) {
	lastID := 0
	for _, s := range list.Steps {
		lastID = max(lastID, s.ID)
	}
	var steps []steplist.Step
	sent := make(map[int]int) // by client
	list.Guess.Copies = make(map[int]int)
	for _, s := range list.Steps {
		if s.Do != steplist.Operation || s.N == steplist.LastReads {
			steps = append(steps, s)
			continue
		}
		for i := range times {
			operation := s
			sent[s.Node]++
			operation.N, operation.Draws = sent[s.Node], nil
			if i > 0 {
				lastID++
				operation.ID, list.Guess.Copies[lastID] = lastID, s.ID
			}
			steps = append(steps, operation)
		}
	}
	list.Steps = steps
}

// withoutGuess returns a run that fails with the steps which a guess has taken, so that it can be shrunk and saved. If there
// is none, it returns the run with the guess.
func (s *search) withoutGuess(ctx context.Context, guessed *runner.Result) *runner.Result {
	config := guessed.Config
	config.Steps = config.Steps.With(steplist.Timed(conduct.Of(guessed.World).Taken()))
	config.Steps.Guess = nil
	plain, err := s.how.executor().Try(ctx, config)
	if err != nil || !s.fails(plain.Violations) {
		return guessed
	}
	return plain
}

// aboutSteps returns a sentence without its period if no run has taken half of the steps of the list, and otherwise "".
func (s *search) aboutSteps() string {
	if s.guesses == 0 || 2*s.applied >= s.steps {
		return ""
	}
	return fmt.Sprintf("Most of its steps no longer apply: no run has taken more than %d of the %d. "+
		"So it may not notice if its bug comes back", s.applied, s.steps)
}

// fails reports whether a run near the saved one fails the test. Its violation need not be the saved one: a fix may be
// incomplete, and an assertion may have other words.
func (s *search) fails(violations []checkers.Violation) bool {
	if s.Mistake != "" { // the file is about one of the symptoms of its bug
		return s.matches(checkers.Violated, violations) && !judge.Known(s.how.Ignore, violations)
	}
	if s.onlyOwnChecker && !s.hasOwnChecker(violations) {
		return false
	}
	if len(violations) > 0 && checkname.Is(violations[0].Checker, checkname.Script) { // a guess has left out a step that others need
		return false
	}
	// A limit that the file has for its own run says nothing about others.
	isOfFile := s.EventLimit != 0 && len(violations) > 0 && checkname.Is(violations[0].Checker, checkname.EventLimit)
	if isOfFile && !s.matches(checkers.Violated, violations) {
		return false
	}
	return len(violations) > 0 && !judge.Known(s.how.Ignore, violations)
}

// hasOwnChecker reports whether the checker of the saved violation has found one of some others.
func (r savedRun) hasOwnChecker(violations []checkers.Violation) bool {
	return slices.ContainsFunc(violations, func(v checkers.Violation) bool { return v.Checker == r.Violation.Checker })
}
