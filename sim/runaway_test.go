package sim_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/network"
	"seedbed.example/sim"
)

func TestStormOfProcessesAndSleepOfZeroAreNamed(t *testing.T) {
	type rumor struct{}
	for want, body := range map[string]func(p *sim.Process){
		"timer Sleep": func(p *sim.Process) {
			for {
				p.Sleep(0)
			}
		},
		"rumor": func(p *sim.Process) {
			for err := error(nil); err == nil; _, _, err = p.Receive(time.Second) {
				p.Send(3-p.ID(), rumor{})
				p.Send(3-p.ID(), rumor{})
			}
		},
	} {
		w := sim.NewWorld(sim.Options{})
		w.Go("a", body)
		w.Go("b", body)
		if w.RunFor(time.Second) || !strings.Contains(w.Violations()[0].Message, want) || w.Counts().Events > 3_000_000 {
			t.Errorf("%v after %d events, want an early violation that names %s", w.Violations(), w.Counts().Events, want)
		}
		w.Close()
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
