package explain_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

func TestFinalCheckNamesMessagesUnderWay(t *testing.T) {
	conclusions := func(waitsForArrival bool) []string {
		run := recordedRun(t, faults.Plan{}, func(w *sim.World) runner.Setup {
			var sent, arrived bool
			addMember(w, "a", member{start: func(m *member) {
				m.env.After(2*time.Second, func() {
					m.env.Send(2, Next{})
					m.env.Log("asks b to pay")
					sent = true
				})
			}})
			addMember(w, "b", member{receive: func(*member, sim.NodeID, sim.Message) { arrived = true }})
			return runner.Setup{
				Span: time.Second,
				Done: func() bool { return arrived || sent && !waitsForArrival },
				Check: func() (checkers.Verdict, []checkers.Violation) {
					return checkers.Violated, []checkers.Violation{{Checker: "test", Message: "not paid"}}
				},
			}
		})
		return explain.Run(run).Conclusions()
	}
	want := []string{"Still under way at the final check: Next to b (step 1). Setup.Done can make the run wait longer."}
	early := conclusions(false)
	if !slices.Equal(early, want) {
		t.Errorf("got %q, want %q", early, want)
	}
	late := conclusions(true)
	if len(late) != 0 {
		t.Errorf("after the message has arrived: got %q, want nothing", late)
	}
}
