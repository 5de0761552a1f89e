package runner_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/anishathalye/porcupine"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/models"
	"seedbed.example/sim"
)

// checkCounter runs a client that counts from 1 to 1,100, except that it gets one answer, and checks
// that with a model whose steps take some time on the fake clock of a bubble.
func checkCounter(t *testing.T, step time.Duration, twentieth int) (result *runner.Result) {
	model := models.New("counter", porcupine.Model{
		Init: func() any { return 0 },
		Step: func(state, _, output any) (bool, any) {
			time.Sleep(step) //seedbed:allow the check must take real time
			return output == state.(int)+1, state.(int) + 1
		},
	})
	s := runner.New("counter", func(w *sim.World) runner.Setup {
		w.Go("client", func(p *sim.Process) {
			for answer := 1; answer <= 1100; answer++ {
				if op := p.Invoke("count"); answer == 20 {
					op.OK(twentieth)
				} else {
					op.OK(answer)
				}
			}
		})
		return runner.Setup{Check: runner.Linearizable(w, model)}
	})
	synctest.Test(t, func(t *testing.T) {
		var err error
		if result, err = s.Run(t.Context(), runner.Config{}); err != nil {
			t.Fatal(err)
		}
	})
	return result
}

func TestCheckDoesNotDependOnTheSpeedOfTheComputer(t *testing.T) {
	if slow := checkCounter(t, time.Minute, 20); slow.Verdict != checkers.Holds {
		t.Errorf("a correct history on a slow computer: %v, %s", slow.Verdict, slow.Reason)
	}
	fast := checkCounter(t, 0, 7)
	if fast.Verdict != checkers.Violated {
		t.Fatalf("a wrong history: %v", fast.Verdict)
	}
	for _, step := range []time.Duration{400 * time.Millisecond, time.Minute} { // too slow to explain, and to decide
		slow := checkCounter(t, step, 7)
		if slow.Verdict != checkers.Violated || slow.Violations[0].Message != fast.Violations[0].Message {
			t.Errorf("steps of %v: %v, %v; want %v", step, slow.Verdict, slow.Violations, fast.Violations)
		}
	}
}
