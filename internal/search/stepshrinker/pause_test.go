package stepshrinker_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/search/triage"
	"seedbed.example/sim"
)

// A pacemaker beats ten times a second. The last one sends each beat to the first, which minds if it hears none for a second.
type pacemaker struct {
	env   sim.Env
	heard time.Duration
}

func (p *pacemaker) Start(env sim.Env) {
	p.env = env
	p.beat()
}

func (p *pacemaker) beat() {
	if p.env.ID() == 3 {
		p.env.Send(1, ask{})
	}
	p.env.After(100*time.Millisecond, p.beat)
}

func (p *pacemaker) Receive(sim.NodeID, sim.Message) {
	p.env.Always("no beat is overdue", p.env.Elapsed()-p.heard < time.Second)
	p.heard = p.env.Elapsed()
}

func TestListPausesOnlyTheServersThatItsPlanHasPaused(t *testing.T) {
	s := runner.New("beats", func(w *sim.World) runner.Setup {
		for _, name := range []string{"a", "b", "c"} {
			w.AddNode(name, func() sim.Node { return new(pacemaker) })
		}
		return runner.Setup{}
	})
	plan := faults.Plan{{At: time.Second, For: 2 * time.Second, Fault: faults.Pause{Node: 3}}}
	failed := run(t, s, runner.Config{Plan: plan})
	listed := list(t, s, failed)
	told, err := triage.Record(t.Context(), s, listed)
	if err != nil {
		t.Fatal(err)
	}
	story := explain.Run(told).Story()
	for _, line := range strings.Split(story, "\n") {
		if strings.Contains(line, " late)") && !strings.Contains(line, " c fires") || strings.Contains(line, "Still paused") {
			t.Errorf("only c was paused, but the story has %q:\n%s", line, story)
		}
	}
	saved := store.NewRepro(failed).Listed.ApplyTo(failed.Config)
	if !slices.Equal(saved.Steps.Punctual, []int{1, 2}) || run(t, s, saved).Hash != listed.Hash {
		t.Errorf("the saved list keeps %v punctual, and makes another run", saved.Steps.Punctual)
	}
}
