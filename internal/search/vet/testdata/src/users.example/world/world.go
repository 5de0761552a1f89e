// The function that builds a world runs again for each seed. The check of a run doesn't
// belong to the simulation.
package world

import (
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func Build(w *sim.World) scenarios.Setup {
	for name := range map[string]bool{"a": true, "b": true} { // want `range over map`
		w.AddNode(name, nil)
	}
	start()
	return scenarios.Setup{Check: func() checkers.Verdict { return judge(time.Now()) }}
}

func start() {
	go func() {}() // want `a go statement leaves the order of events to Go's scheduler.* \(called from world.Build\)`
}

func judge(time.Time) checkers.Verdict {
	time.Sleep(1)
	return "holds"
}
