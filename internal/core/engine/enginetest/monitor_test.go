package enginetest

import (
	"context"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
)

func TestMonitorSeesEvents(t *testing.T) {
	m := new(engine.Monitor)
	w := sim.NewWorld(sim.Options{})
	(*engine.World)(w).UseMonitor(m)
	defer w.Close()
	var advanced, running []bool
	look := func() { advanced, running = append(advanced, m.Advanced()), append(running, m.Running()) }
	look() // the first look has nothing to compare with
	w.At(1, func() { look(); look() })
	w.RunFor(time.Second)
	look()
	for i, want := range []struct{ advanced, running bool }{{true, false}, {true, true}, {false, true}, {false, false}} {
		if advanced[i] != want.advanced || running[i] != want.running {
			t.Errorf("look %d: advanced %v, running %v; want %v", i+1, advanced[i], running[i], want)
		}
	}
}

func TestWorldStopsWithItsContext(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	w := sim.NewWorld(sim.Options{Context: ctx})
	defer w.Close()
	w.At(time.Second, stop)
	w.Go("client", func(p *sim.Process) {
		for {
			p.Sleep(time.Microsecond)
		}
	})
	if w.RunWhile(func() bool { return true }, sim.MaxTime); w.Now() < time.Second || w.Now() == sim.MaxTime {
		t.Errorf("the run stopped at %v, want soon after 1s", w.Now())
	}
}
