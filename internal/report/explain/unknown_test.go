package explain_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

func TestARunWhoseViolationWasWithdrawnIsExplained(t *testing.T) {
	r, err := scenarios.New("withdrawn", func(w *sim.World) scenarios.Setup {
		w.At(time.Second, func() { w.Violate("liveness", "", "nothing happens") })
		return scenarios.Setup{}
	}).Run(t.Context(), scenarios.Config{Record: true, Plan: faults.Plan{}})
	if err != nil {
		t.Fatal(err)
	}
	r.Verdict, r.Violations = checkers.Unknown, nil
	if text := explain.Run(r).String(); strings.Contains(text, "nothing happens") {
		t.Errorf("it reports a violation:\n%s", text)
	}
}
