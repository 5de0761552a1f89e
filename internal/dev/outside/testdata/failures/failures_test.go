// Package failures has tests that fail in the way and in the place that their flags say.
package failures

import (
	"flag"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	_ "seedbed.example/fleet"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/simtest"
)

var (
	way   = flag.String("way", "", "how to fail")
	place = flag.String("place", "", "where to fail")
)

const message = "the answer is wrong"

func fail(t testing.TB, w *sim.World, way string) {
	switch way {
	case "Error":
		t.Error(message)
	case "Fatal":
		t.Fatal(message)
	case "Skip":
		t.Skip(message)
	case "Cleanup":
		t.Cleanup(func() { t.Error(message) })
	case "assert":
		assert.Equal(t, 1, 2, message)
	case "require":
		require.Equal(t, 1, 2, message)
	case "panic":
		panic(message)
	case "Always":
		w.Always(message, false)
	default:
		require.Equal(t, 1, 1, message)
	}
}

type node struct{ act func() }

func (n *node) Start(env sim.Env)               { env.After(time.Millisecond, n.act) }
func (n *node) Receive(sim.NodeID, sim.Message) {}

func build(t testing.TB, w *sim.World, way, place string) scenarios.Setup {
	act := func() { fail(t, w, way) }
	idle := func() { time.Sleep(time.Hour) }
	switch place {
	case "node":
		w.AddNode("server", func() sim.Node { return &node{act} })
	case "machine":
		w.Machine("server", func() { act(); idle() })
	case "client":
		w.Machine("server", idle)
		w.Go("client", func(*sim.Process) { act() })
	case "program":
		w.Program("server", sim.Command{Package: "./server"})
		w.Go("client", func(p *sim.Process) { p.Run(act) })
	}
	return scenarios.Setup{Faults: "calm", Span: time.Second}
}

// mark tells seeds apart.
func mark(source choice.Source) uint64 { return choice.NewStream(source, "test", "mark").N(1 << 40) }

// failsAtSeed5 returns a world that is right for all other seeds.
func failsAtSeed5(t *testing.T) simtest.World {
	way, place := *way, *place
	return func(w *sim.World) scenarios.Setup {
		if mark(w.Choices()) != mark(choice.Seed(5)) {
			return build(t, w, "", place)
		}
		return build(t, w, way, place)
	}
}

func TestRun(t *testing.T) { simtest.Run(t, 12, failsAtSeed5(t)) }

func TestEnclosing(t *testing.T) {
	world := failsAtSeed5(t)
	t.Run("inner", func(t *testing.T) { simtest.Run(t, 12, world) })
}

func TestRapid(t *testing.T) {
	simtest.Rapid(t, func(_ *rapid.T, w *sim.World) {
		build(t, w, *way, *place)
		w.RunFor(time.Second)
	})
}

func FuzzWorld(f *testing.F) {
	simtest.Fuzz(f, func(w *sim.World) scenarios.Setup { return build(f, w, *way, *place) })
}

// TestNext needs the machines that a failed test has had.
func TestNext(t *testing.T) {
	simtest.Run(t, 1, func(w *sim.World) scenarios.Setup { return build(t, w, "", "machine") })
}
