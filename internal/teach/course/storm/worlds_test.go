package storm

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
	for _, world := range []struct {
		name  string
		pause time.Duration
	}{
		{"a quiet day", 0},
		{"a pause of 300 ms", 300 * time.Millisecond},
		{"a pause of a second", time.Second},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 200, func(w *sim.World) scenarios.Setup { return setup(w, world.pause) })
		})
	}
}

func setup(w *sim.World, pause time.Duration) scenarios.Setup {
	const began, settled, end = time.Second, time.Second, 4 * time.Second
	server := w.AddNode("server", func() sim.Node { return &Server{} })
	asked, answered := 0, 0
	for i := range 20 {
		w.Go(fmt.Sprint("gateway ", i+1), func(p *sim.Process) {
			g := &Gateway{Process: p, Server: server}
			for p.Elapsed() < end {
				p.Sleep(p.Rand("user").Between(200*time.Millisecond, 400*time.Millisecond))
				at := p.Elapsed()
				ok := g.Ask()
				if at > began+pause+settled {
					asked++
					if ok && p.Elapsed()-at < 500*time.Millisecond {
						answered++
					}
				}
			}
		})
	}
	if pause > 0 {
		w.At(began, func() { w.Pause(server) })
		w.At(began+pause, func() { w.Resume(server) })
	}
	return scenarios.Setup{
		Faults: "calm", Span: end + time.Second, Bound: 5 * time.Second,
		Check: func() (checkers.Verdict, []checkers.Violation) {
			if answered*100 >= asked*95 {
				return checkers.Holds, nil
			}
			return checkers.Violated, []checkers.Violation{{Checker: "objectives", Message: fmt.Sprintf(
				"a second after the pause, %d of %d requests were answered within 500 ms: want 95%%", answered, asked)}}
		},
	}
}
