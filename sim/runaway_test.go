package sim_test

import (
	"strings"
	"testing"
	"time"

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
