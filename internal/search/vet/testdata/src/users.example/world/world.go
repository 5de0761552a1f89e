// The function that builds a world runs again for each seed. The check of a run doesn't
// belong to the simulation.
package world

import (
	"os"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/postgres"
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

func WithSettings(w *sim.World) scenarios.Setup {
	_, _ = os.DirFS("migrations"), bug()
	_ = os.DirFS("root") //seedbed:allow this was once needed, and must not become a finding

	_ = os.Remove("data") // want `os.Remove`
	_ = func(p *sim.Process) {
		_ = os.DirFS("data") // want `os.DirFS accesses the real system; use it only in the function that builds the world`
	}
	return scenarios.Setup{}
}

func bug() string { return os.Getenv("BUG") }

// The handler of an outside API runs on a machine, and a migration before the simulation.
func WithAPI(w *sim.World) scenarios.Setup {
	_ = postgres.Options{Migrate: func(string) error { return os.Chdir("migrations") }}
	web.API(w, "api.example", func() { time.Sleep(1) })
	web.API(w, "old.example", func() {
		time.Sleep(1) //seedbed:allow this was once needed, and must not become a finding
	})
	return scenarios.Setup{}
}
