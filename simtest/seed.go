package simtest

import (
	"fmt"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/internal/search/triage"
)

// firstRun returns the configuration of the run with which a hunt from this seed begins.
func (p *property) firstRun(t testing.TB, seed uint64) runner.Config {
	t.Helper()
	h := p.newHunt()
	h.From = seed
	config, err := h.First()
	if err != nil {
		t.Fatal(withKnownNames(err))
	}
	return config
}

// runOne runs one seed and records it. With -v it prints the trace.
func (p *property) runOne(t *testing.T, seed uint64) {
	t.Helper()
	config := p.firstRun(t, seed)
	config.Record = true
	result, err := p.runAlone(t, config)
	// A command from a report has -v for another reason: see commandWith.
	if result != nil && testing.Verbose() && p.settings.hash == "" {
		t.Logf("trace of seed %d:\n%s", seed, wholeTrace(result))
	}
	if err != nil {
		p.endWithError(t, err, p.commandForSeed(seed))
	}
	judge.Alone(result)
	if p.setupFails(t, result) {
		return
	}
	known := result.Verdict == checkers.Violated && judge.Known(p.settings.known, result.Violations)
	if result.Verdict != checkers.Violated || known { // otherwise that of the shrunk run is written
		if err := p.writeTrace(result); err != nil {
			t.Error(err)
		}
		p.noteUnusedParameters(t)
	}
	config.Record = false
	switch {
	case known:
		p.note(t, fmt.Sprintf("seed %d fails, as %s says\n    %s", seed, ignoreOption, explained(recorded{Result: result})))
	case result.Verdict == checkers.Violated:
		config.Guard = result.Violations[0].Guarded()
		what := fmt.Sprintf("seed %d failed", seed)
		if judge.IsOtherRun(result.Hash, p.settings.hash) {
			what += ", in another run than the one for which this command was printed"
		}
		fail := func(t *testing.T) {
			t.Helper()
			p.fail(t, triage.Failure{Config: config}, what, p.commandForSeed(seed, hashSetting(result.Hash)...))
		}
		if t == p.owner {
			inSubtest(t, seedTest(seed), fail)
		} else { // -run has named this subtest
			fail(t)
		}
	case result.Verdict == checkers.Unknown:
		p.failWith(t, fmt.Sprintf("seed %d: unknown: %s", seed, readable(result.Reason)))
	default:
		t.Logf("seed %d holds: %d events, %d operations, %v simulated, trace hash %v",
			seed, result.Counts.Events, result.Operations, result.Simulated, result.Hash)
		p.noteIfPasses(judge.AboutSeed(seed, result.Hash, p.settings.hash))
		p.logShown(t, judge.FactsOf(result))
		p.debug(t, result, "")
		p.sabotageSeed(t, seed)
	}
}

// noteIfPasses says something at the end of the test, unless that has failed. A test may have several worlds, and a command
// does not say which of them it was printed for.
func (p *property) noteIfPasses(text string) {
	t := p.owner
	t.Cleanup(func() {
		if !t.Failed() {
			announce(t, text)
		}
	})
}
