package lease

import (
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// forgetfulWorld is leaseWorld with servers that vote as soon as they have started.
func forgetfulWorld(w *sim.World) scenarios.Setup {
	setup := leaseWorld(w)
	w.AfterEach(func() {
		for _, id := range w.Servers() {
			if s, ok := w.Node(id).(*Server); ok && s.promisedTo == 0 {
				s.promisedUntil = 0
			}
		}
	})
	return setup
}

func TestForgottenPromiseIsFound(t *testing.T) {
	scenario := scenarios.New("forgetful", forgetfulWorld)
	for seed := range uint64(1000) {
		result, err := scenario.Run(t.Context(), scenarios.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		if result.Verdict != checkers.Violated {
			continue
		}
		message := result.Violations[0].Message
		if !strings.Contains(message, "at most one server leads") {
			t.Errorf("seed %d: got %q, want two leaders", seed, message)
		}
		return
	}
	t.Error("no seed has two leaders")
}
