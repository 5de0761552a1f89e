package simtest

import (
	"math/rand/v2"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func init() {
	toys = append(toys,
		testing.InternalTest{Name: "TestKilled", F: func(t *testing.T) { Run(t, 1000, killedWorld()) }},
		testing.InternalTest{Name: "TestUnseeded", F: func(t *testing.T) { Run(t, 100, unseededWorld) }},
		testing.InternalTest{Name: "TestSpoiledRepeat", F: func(t *testing.T) { Run(t, 1, spoiledWorld(t)) }},
		testing.InternalTest{Name: "TestRapidUnseeded", F: func(t *testing.T) {
			Rapid(t, func(_ *rapid.T, w *sim.World) {
				unseededWorld(w)
				w.RunFor(time.Second)
			})
		}},
		testing.InternalTest{Name: "TestRapidIDs", F: func(t *testing.T) {
			Rapid(t, func(rt *rapid.T, w *sim.World) {
				issueIDs(w, rapid.IntRange(10, 50).Draw(rt, "requests"))
				w.RunFor(time.Second)
			})
		}},
	)
}

// spoiledWorld holds in its first run. In later ones it does what the variable SPOIL says.
func spoiledWorld(t *testing.T) World {
	runs, how := new(atomic.Int64), os.Getenv("SPOIL")
	return func(w *sim.World) scenarios.Setup {
		w.Serve("a", func(p *sim.Process) { p.Sleep(time.Hour) })
		setup := scenarios.Setup{Faults: "calm"}
		first := runs.Add(1) == 1 //seedbed:allow the runs are to differ
		switch {
		case first:
		case how == "fatal":
			t.Fatal("the fixture is used up")
		case how == "unknown":
			setup.Check = func() (checkers.Verdict, []checkers.Violation) { return checkers.Unknown, nil }
		default:
			setup.Core = -1
		}
		return setup
	}
}

// killedWorld is twoBugsWorld, but its process ends without any cleanup in the 500th run.
func killedWorld() World {
	runs := new(atomic.Int64)
	return func(w *sim.World) scenarios.Setup {
		if runs.Add(1) == 500 { //seedbed:allow it stands for the end of a job
			os.Exit(9) //seedbed:allow likewise
		}
		return twoBugsWorld(w)
	}
}

func unseededWorld(w *sim.World) scenarios.Setup {
	w.Go("client", func(p *sim.Process) {
		p.Sleep(rand.N(time.Second)) //seedbed:allow the tests need such a mistake
		p.Always("the client runs", true)
	})
	return scenarios.Setup{Faults: "calm"}
}

func issueIDs(w *sim.World, n int) {
	w.Go("client", func(p *sim.Process) {
		used := make(map[uint64]bool)
		for range n {
			id := p.Rand("request id").N(1 << 63)
			p.Always("a random ID is new", !used[id])
			used[id] = true
		}
	})
}

func FuzzRandomIDsDiffer(f *testing.F) {
	Fuzz(f, func(w *sim.World) scenarios.Setup {
		issueIDs(w, 200)
		return scenarios.Setup{Faults: "calm"}
	})
}
