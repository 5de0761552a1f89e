package explore

import (
	"slices"
	"strings"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/scenarios/builtin"
)

// If a result cannot be written, a hunt must not go on and lose what it finds.
func TestSessionStopsWhenResultsCannotBeWritten(t *testing.T) {
	raft, err := builtin.Find("raft")
	if err != nil {
		t.Fatal(err)
	}
	runs := uint64(0)
	h := Hunt{Scenario: raft, Seeds: 5000, Progress: func(r *Report) { runs = r.Runs }, Config: scenarios.Config{Parameters: map[string]string{"operations": "1", "span": "10ms"}}}
	s, err := OpenSession(t.TempDir(), &h)
	if err != nil {
		t.Fatal(err)
	}
	s.results.Close()
	report, err := s.Run(t.Context(), h)
	if err == nil || runs >= h.Seeds {
		t.Errorf("error %v after %d runs, want an error after the first", err, runs)
	}
	if report == nil || report.Runs != runs {
		t.Errorf("report %+v, want one of %d runs", report, runs)
	}
}

// What a session removes when it is opened has no influence on its results.
func FuzzReadResults(f *testing.F) {
	f.Add(`{"failure":{"seed":3,"afterRuns":4,"violations":[{"checker":"coin"}],"traceHash":"0000000000000001"}}` + "\n" + `{"unknown":5}` + "\n" + `{"runs":9}` + "\n" + `{"ru`)
	f.Add(`{"runs":9}` + "\n" + `{"unknown":5}` + "\n" + `{"runs":7}` + "\n" + `{"unknown":0}` + "\n")
	f.Fuzz(func(t *testing.T, text string) {
		var all, counted Session
		n, err := all.read(strings.NewReader(text), &Hunt{Scenario: echo()})
		if err != nil {
			return
		}
		if again, err := counted.read(strings.NewReader(text[:n]), &Hunt{Scenario: echo()}); err != nil || again != n {
			t.Fatalf("%d bytes, and then %d, %v", n, again, err)
		}
		if all.Runs != counted.Runs || len(all.Failures) != len(counted.Failures) || !slices.Equal(all.Unknown, counted.Unknown) {
			t.Errorf("%d runs, %d failures, unknown %v, and then %d runs, %d failures, unknown %v",
				all.Runs, len(all.Failures), all.Unknown, counted.Runs, len(counted.Failures), counted.Unknown)
		}
	})
}
