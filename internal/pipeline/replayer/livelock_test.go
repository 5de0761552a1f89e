package replayer_test

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// contending has a server that must win a lottery before it is ready, if it starts after some time. With a single
// ticket it never wins.
func contending(after time.Duration, tickets uint64) *scenarios.Scenario {
	return scenarios.New("contending", func(w *sim.World) scenarios.Setup {
		ready := false
		w.Serve("server", func(p *sim.Process) {
			// Only runs with benign choices get here, as if the failure needed their timing.
			contends := w.Now() > after && p.Rand("timing").Shrinkable().N(1<<40) == 0
			ready = false
			for contends && p.Rand("ticket").N(tickets) == 0 {
				p.Sleep(time.Second)
			}
			ready = true
			p.Sleep(time.Hour)
		})
		return scenarios.Setup{Faults: "crash", Done: func() bool { return ready }}
	})
}

func TestLivelockThatRandomnessEndsIsNotTheSavedFailure(t *testing.T) {
	crash := faults.Entry{At: time.Second, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	config := scenarios.Config{Plan: faults.Plan{crash}, Choices: choice.Mode{Benign: true}}
	saved, err := contending(time.Second, 1).Run(t.Context(), config)
	if err != nil || saved.Verdict != checkers.Violated {
		t.Fatalf("the run does not fail, with the error %v", err)
	}
	const later = 2050 * time.Millisecond // than the restart of the saved run
	moved := renew(t, store.NewRepro(saved), contending(later, 1))
	if moved.Renewal == "" {
		t.Errorf("a bug that has moved is %s", moved.Conclusion())
	}
	correct := renew(t, store.NewRepro(saved), contending(later, 10))
	if !correct.Fixed() {
		t.Errorf("with random retries it is %s", correct.Conclusion())
	}
}
