package runner_test

import (
	"testing"

	"github.com/anishathalye/porcupine"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/models"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

func TestClientsStopWhenALongHistoryIsWrong(t *testing.T) {
	const planned = 10_000
	for wrongAt, want := range map[int]struct {
		verdict    checkers.Verdict
		operations int
	}{
		-1:   {checkers.Holds, planned},
		3:    {checkers.Violated, 256},
		300:  {checkers.Violated, 1024},
		5000: {checkers.Violated, planned},
	} {
		s := runner.New("reads", func(w *sim.World) runner.Setup {
			read := func(c *runner.Client) {
				c.Each(func(i int) { c.Invoke(history.Input{}).OK(history.Output{Found: i == wrongAt}) })
			}
			return runner.Setup{
				Workload: runner.Workload{Clients: 1, Operations: planned, Client: read},
				Check:    runner.Linearizable(w, "register"),
			}
		})
		r, err := s.Run(t.Context(), runner.Config{})
		if err != nil {
			t.Fatal(err)
		}
		if r.Verdict != want.verdict || r.Operations != want.operations {
			t.Errorf("wrong at %d: %s after %d operations, want %+v", wrongAt, r.Verdict, r.Operations, want)
		}
	}
}

func TestOwnModelGetsNoOperationThatIsUnderWay(t *testing.T) {
	typed := models.New("typed", porcupine.Model{
		Init: func() any { return 0 },
		Step: func(n, _, output any) (bool, any) { return output.(int) == n, n.(int) + 1 },
	})
	s := runner.New("tickets", func(w *sim.World) runner.Setup {
		take := func(c *runner.Client) {
			slow := c.Invoke("next")
			c.Each(func(i int) { c.Invoke("next").OK(i + 1) })
			slow.OK(0)
		}
		return runner.Setup{Workload: runner.Workload{Clients: 1, Operations: 10_000, Client: take}, Check: runner.Linearizable(w, typed)}
	})
	r, err := s.Run(t.Context(), runner.Config{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != checkers.Holds {
		t.Errorf("%s: %s %v", r.Verdict, r.Reason, r.Violations)
	}
}
