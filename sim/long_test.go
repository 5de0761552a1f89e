//go:build long || slow

package sim_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/network"
	"seedbed.example/sim"
)

// A long timeout for each request is ordinary, if its timer is stopped when the answer comes.
func TestOnlyArmedTimersCountAsPending(t *testing.T) {
	const batches, batchSize, keepEvery = 300, 10_000, 1000
	for _, stop := range []bool{true, false} {
		w := sim.NewWorld(sim.Options{})
		var fired []time.Duration
		var revived sim.Timer
		w.AddNode("server", func() sim.Node {
			return &node{start: func(env sim.Env) {
				expire := func() { fired = append(fired, env.Elapsed()) }
				revived = env.NewTimer(expire)
				revived.Reset(time.Hour)
				revived.Stop()
				for batch := range batches {
					env.After(time.Duration(batch)*time.Second, func() {
						for i := range batchSize {
							timeout := env.NewTimer(expire)
							timeout.Reset(time.Hour - time.Duration(i)*time.Millisecond)
							if stop && i%keepEvery != 0 {
								timeout.Stop()
							}
						}
					})
				}
				env.After(batches*time.Second, func() { revived.Reset(2 * time.Hour) })
			}}
		})
		holds := w.RunFor(3 * time.Hour)
		if !stop {
			if holds || !strings.Contains(w.Violations()[0].Message, "timers are pending") {
				t.Errorf("with armed timers: %v", w.Violations())
			}
			continue
		}
		if !holds {
			t.Fatal(w.Violations())
		}
		expect(t, "timers that fired", len(fired), batches*batchSize/keepEvery+1)
		expect(t, "they fired in order", slices.IsSorted(fired), true)
	}
}

// A batch and the backlog of a paused node are larger than a storm may become, and their answers are twice as many.
func TestBusySystemIsNoRunaway(t *testing.T) {
	const messages = 400_000
	for name, batch := range map[string]int{"batch": messages, "backlog": 4} {
		w := sim.NewWorld(sim.Options{})
		w.Network().SetLatency(network.Exponential(time.Millisecond, time.Millisecond))
		server := w.Serve("server", func(p *sim.Process) {
			for from, m, err := p.Receive(time.Hour); err == nil; from, m, err = p.Receive(time.Hour) {
				p.Send(from, m)
				p.Send(from, m)
			}
		})
		w.Go("client", func(p *sim.Process) {
			for i := range messages {
				if i%batch == 0 {
					p.Sleep(10 * time.Microsecond)
				}
				p.Send(server, "update")
			}
		})
		w.At(0, func() { w.Pause(server) })
		w.At(2*time.Second, func() { w.Resume(server) })
		if !w.RunFor(time.Minute) || w.Counts().Messages != 3*messages {
			t.Errorf("%s: %v after %d messages, want all to be answered", name, w.Violations(), w.Counts().Messages)
		}
		w.Close()
	}
}
