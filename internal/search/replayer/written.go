package replayer

import (
	"context"
	"time"

	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim/choice"
)

// RenewWritten is [Renew] for a failure that was written as a test, and whose run has held. A step that is refused may be due to
// a fix, but also to a new name, and other timeouts can hide a bug without any refusal. So it searches near the script, or near
// the plan if there is none. The run must keep the limits of its Setup.
//
// The result is the first run that fails, or else the given one.
func RenewWritten(ctx context.Context, held *runner.Result, how Options) (*Replay, error) {
	// The test does not state its violation, so this file has none, and any fails the search.
	r := savedRun{&store.Repro{Version: store.ReproVersion, RunSpec: runspec.Of(held.Scenario, held.Config)}}
	r.Parameters, r.Steps = held.Values, nil
	replay := &Replay{Result: held, Stale: len(held.NotInjected()) > 0 || len(held.UnusedOverrides()) > 0}
	s := r.newSearch(how, replay)

	var err error
	if held.Config.Script != nil {
		err = s.playScript(ctx, held.Config)
	} else {
		err = s.searchNearPlan(ctx)
	}
	if err != nil {
		return nil, err
	}
	if s.found != nil {
		return s.repeatFound(ctx)
	}
	return &Replay{Result: held, searched: s.searched, Nearby: s.guesses + s.nearby, Outworn: s.aboutSteps()}, nil
}

// playScript plays a script with guesses until a run fails.
func (s *search) playScript(ctx context.Context, written runner.Config) error {
	written.Record, written.Monitor = false, nil
	var names []string // the first run shows them
	nth := func(run int) runner.Config {
		config, guess := s.nthGuessOfScript(written, run)
		guess.Script.Names = names
		config.Steps = &steplist.List{Guess: &guess}
		return config
	}
	return s.tryGuesses(ctx, budget{guessRuns, guessEvents}, nth, func(run int, result *runner.Result) {
		outline := conduct.Of(result.World).Outline()
		if run == 0 {
			names, s.steps = outline.Names, outline.Calls
		}
		s.applied = max(s.applied, outline.Calls-outline.Skipped)
	})
}

// firstGuessesOfScript each follow one sort of change. They come first, since a long script gets only a few runs.
var firstGuessesOfScript = []struct {
	waits, durations uint64 // see [steplist.ScriptGuess]
	addsSteps        bool   // new messages and timers are extras, and not new names
}{
	{100, 100, false}, // which does not know the names of the script yet
	{100, 100, false},
	{100, 100, true},
	{0, 100, false},
	{90, 90, false},
	{50, 50, false},
	{200, 200, false},
}

// nthGuessOfScript returns a guess, and the run that is to have it.
func (s *search) nthGuessOfScript(written runner.Config, n int) (runner.Config, steplist.Guess) {
	if n < len(firstGuessesOfScript) {
		first := firstGuessesOfScript[n]
		guess := steplist.Guess{Script: &steplist.ScriptGuess{Waits: first.waits, Durations: first.durations}}
		if first.addsSteps {
			guess.Percent, guess.Soon, guess.Patient = 100, 8*time.Millisecond, true
		}
		return written, guess
	}

	draw := s.drawsOfGuess(n)
	guess := drawGuess(draw)
	guess.Script = &steplist.ScriptGuess{Waits: drawScale(draw), Durations: 100, Loose: draw.N(2) == 0}
	if !guess.Script.Loose {
		return written, guess
	}
	v := newVariation(n, s.near.servers)
	config := v.sometimes(written, v.stretched, v.shifted)
	config.LimitPlan = true
	if config.Choices.IsCalm && draw.N(2) == 0 { // the first timeouts of the nodes are in no step
		config.Choices = choice.Calm(draw.N(1 << 32)).Mode()
	}
	return config, guess
}
