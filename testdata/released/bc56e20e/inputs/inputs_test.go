package learner

import (
	"fmt"
	"os"
	"sync"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func FuzzElection(f *testing.F)         { simtest.Fuzz(f, observed(election(3))) }
func FuzzDeclaredElection(f *testing.F) { simtest.Fuzz(f, observed(declaredElection)) }
func FuzzRegister(f *testing.F)         { simtest.Fuzz(f, observed(register(2))) }

func TestDrawnElection(t *testing.T) {
	simtest.RapidRun(t, 3, func(rt *rapid.T) simtest.World {
		voters := rapid.IntRange(3, 7).Draw(rt, "voters")
		return observed(election(voters))
	})
}

func TestDrawnRegister(t *testing.T) {
	simtest.RapidRun(t, 1, func(rt *rapid.T) simtest.World {
		clients := rapid.IntRange(1, 4).Draw(rt, "clients")
		return observed(register(clients))
	})
}

// A run is a world with the violations that its Setup.Check has returned.
type run struct {
	world   *sim.World
	checked []checkers.Violation
}

var (
	observing = os.Getenv("FIRST_FAILURE") != ""
	mutex     sync.Mutex
	runs      []*run // in the order in which they began
)

// observed adds each run of a world to runs.
func observed(world simtest.World) simtest.World {
	if !observing {
		return world
	}
	return func(w *sim.World) scenarios.Setup {
		r := &run{world: w}
		mutex.Lock()
		runs = append(runs, r)
		mutex.Unlock()

		setup := world(w)
		check := setup.Check
		if check != nil {
			setup.Check = func() (checkers.Verdict, []checkers.Violation) {
				verdict, violations := check()
				r.checked = violations
				return verdict, violations
			}
		}
		return setup
	}
}

// With FIRST_FAILURE=1, the last line describes the first run with a violation. That is the run of a saved input, whereas
// the report is about a shrunk one.
func TestMain(m *testing.M) {
	m.Run()
	for _, r := range runs {
		if violations := r.world.Violations(); len(violations) > 0 {
			fmt.Printf("first failure: %s: %s, trace hash %v\n", violations[0].Checker, violations[0].Kind, r.world.Hash())
			return
		}
		if len(r.checked) > 0 {
			fmt.Printf("first failure: %s: %s, trace hash %v\n", r.checked[0].Checker, r.checked[0].Kind, r.world.Hash())
			return
		}
	}
}
