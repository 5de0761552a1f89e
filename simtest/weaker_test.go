package simtest

import (
	"os"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// unanimousWorld needs an answer from each of its servers. With TOY_BUG a few runs also fail without any fault, and TOY_PASTED
// adds the line that the report suggests.
func unanimousWorld(w *sim.World) scenarios.Setup {
	for _, name := range []string{"a", "b", "c"} {
		w.Serve(name, func(p *sim.Process) {
			for {
				from, m, _ := p.Receive(sim.MaxTime)
				p.Send(from, m)
			}
		})
	}
	hasBug := os.Getenv("TOY_BUG") != "" //seedbed:allow it is the same in all runs of a test
	w.Go("client", func(p *sim.Process) {
		p.Sleep(6 * time.Second)
		for _, server := range w.Servers() {
			for {
				if _, err := p.Call(server, "hello", time.Second); err == nil {
					break
				}
			}
		}
		p.Always("the die shows no 1", !hasBug || p.Rand("die").N(40) != 1)
	})

	setup := scenarios.Setup{Faults: "crash"}
	if os.Getenv("TOY_PASTED") != "" { //seedbed:allow likewise
		setup.Core = 3
	}
	return setup
}
