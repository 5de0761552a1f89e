package runner_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

func TestPorcupineCanJudgeEveryRun(t *testing.T) {
	for _, c := range []struct {
		accepted int // calls of Step, after which the model refuses
		want     checkers.Verdict
		reason   string
	}{
		{2, checkers.Holds, ""},
		{1, checkers.Unknown, "error of Seedbed"},
	} {
		s := runner.New("judged", func(w *sim.World) runner.Setup {
			calls := 0
			model := models.New("fickle", porcupine.Model{
				Init: func() any { return 0 },
				Step: func(state, _, _ any) (bool, any) {
					calls++
					return calls <= c.accepted, state
				},
			})
			w.At(time.Millisecond, func() {
				h := w.History()
				h.Return(h.Invoke(1, w.Now(), "ask"), w.Now(), history.OK, "answer")
			})
			return runner.Setup{Check: runner.Porcupine(w, model), Faults: "calm"}
		})
		r := mustRun(t, s, runner.Config{})
		if r.Verdict != c.want || !strings.Contains(fmt.Sprint(r.Reason), c.reason) {
			t.Errorf("with %d accepted steps: got %v (%v), want %v", c.accepted, r.Verdict, r.Reason, c.want)
		}
	}
}
