package explore

import (
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
)

// If a result cannot be written, a hunt must not go on and lose what it finds.
func TestSessionStopsWhenResultsCannotBeWritten(t *testing.T) {
	raft, err := bundled.Find("raft")
	if err != nil {
		t.Fatal(err)
	}
	runs := uint64(0)
	h := Hunt{Scenario: raft, Seeds: 5000, Progress: func(r *Report) { runs = r.Runs }, Config: runner.Config{Parameters: map[string]string{"operations": "1", "span": "10ms"}}}
	s, err := OpenSession(t.TempDir(), &h)
	if err != nil {
		t.Fatal(err)
	}
	s.Close()
	report, err := s.Run(t.Context(), h)
	if err == nil || runs >= h.Seeds {
		t.Errorf("error %v after %d runs, want an error after the first", err, runs)
	}
	if report == nil || report.Runs != runs {
		t.Errorf("report %+v, want one of %d runs", report, runs)
	}
}
