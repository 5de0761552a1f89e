package simtest

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/replayer"
)

// searchNear looks for a failure near the run of a fixture, if that is a regression test which has held. Otherwise it returns nil.
func (f Fixture) searchNear(t *testing.T, p *property, o Options, r *runner.Result) (*replayer.Replay, error) {
	// Without limits a script may do what the system need not survive. No change of the code hides an injected bug.
	if r.Verdict != checkers.Holds || !f.KeepLimits || f.Mistake != "" {
		return nil, nil
	}
	if r.Config.Script != nil && !conduct.Of(r.World).Outline().MayRefuse { // it is about exactly its steps, and has taken them
		return nil, nil
	}
	var options settings
	if err := options.addIgnore(o.Ignore); err != nil {
		return nil, err
	}
	before := p.state()
	replay, err := replayer.RenewWritten(t.Context(), r, replayer.Options{Scenario: p.scenario, Record: true, Ignore: options.ignore})
	if err != nil {
		return nil, err
	}
	return replay, p.testError(before, replay.Result)
}

// noteSearch says what a search near a fixture has tried in vain. Nearby may be nil.
func (p *property) noteSearch(t *testing.T, nearby *replayer.Replay) {
	t.Helper()
	switch {
	case nearby == nil:
	case nearby.SaysLittle():
		p.note(t, "the test "+nearby.Conclusion())
	default:
		t.Log("the test " + nearby.Conclusion())
	}
}
