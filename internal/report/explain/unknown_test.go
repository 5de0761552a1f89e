package explain_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

func TestARunWhoseViolationWasWithdrawnIsExplained(t *testing.T) {
	r, err := runner.New("withdrawn", func(w *sim.World) runner.Setup {
		w.At(time.Second, func() { w.Violate("liveness", "", "nothing happens") })
		return runner.Setup{}
	}).Run(t.Context(), runner.Config{Record: true, Plan: faults.Plan{}})
	if err != nil {
		t.Fatal(err)
	}
	r.Verdict, r.Violations = checkers.Unknown, nil
	if text := explain.Run(r).String(); strings.Contains(text, "nothing happens") {
		t.Errorf("it reports a violation:\n%s", text)
	}
}
