//go:build long || slow

package explain

import (
	"testing"
	"time"

	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

func TestOnePauseIsOneNeed(t *testing.T) {
	result, err := runner.New("pair", func(w *sim.World) runner.Setup {
		w.Serve("a", func(*sim.Process) {})
		w.Serve("b", func(*sim.Process) {})
		return runner.Setup{Faults: "calm"}
	}).Run(t.Context(), runner.Config{Record: true})
	if err != nil {
		t.Fatal(err)
	}
	needs := (&frame{run: newRun(result)}).joinPauses([]need{
		{text: "a crash"},
		{text: "the timer of a", pause: &pause{node: 1, until: 3 * time.Second, late: 2 * time.Second}},
		{text: "the messages to b", pause: &pause{node: 2, messages: "Vote"}},
		{text: "the messages to a", pause: &pause{node: 1, messages: "Ask"}},
	})
	want := "from 1s to 3s: a is paused, so its timer fires 2s late, and it holds up Ask"
	if len(needs) != 3 || needs[1].text != want {
		t.Errorf("got %+v, want three needs, with %q", needs, want)
	}
}
