package simtest

import (
	"encoding/binary"
	"os"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func TestFirstSeedsHardlyRepeat(t *testing.T) {
	const checks = 2000
	seeds := rapid.Custom(firstSeed)
	seen := make(map[uint64]bool)
	for i := range checks {
		seen[seeds.Example(i)] = true
	}
	if len(seen) != checks {
		t.Errorf("%d checks have %d first seeds", checks, len(seen))
	}
}

// The files of releases up to bc56e20e have eight bits for the seed, each in a number of its own.
func TestFirstSeedOfAnOldFileStays(t *testing.T) {
	var numbers []byte
	for _, number := range []uint64{1, 0, 0, 0, 0, 0, 1, 1} {
		numbers = binary.LittleEndian.AppendUint64(numbers, number)
	}
	var got uint64
	t.Run("replay", func(t *testing.T) { // which rapid skips if the numbers don't suffice
		rapid.MakeFuzz(func(rt *rapid.T) { got = firstSeed(rt) })(t, numbers)
	})
	if want := uint64(0b10000011 << 22); got != want {
		t.Errorf("the first seed is %d, want %d", got, want)
	}
}

// These are the toys of testdata/script/rapidrun.txt.

func drawnRegister(syncs *rapid.Generator[bool]) func(*rapid.T) World {
	return func(rt *rapid.T) World {
		clients, synced := rapid.IntRange(1, 4).Draw(rt, "clients"), syncs.Draw(rt, "synced")
		return func(w *sim.World) scenarios.Setup {
			setup := registerWorld(w, synced)
			setup.Workload.Clients = clients
			return setup
		}
	}
}

// editedRegister is a test after the edit that TOY_EDIT names. Its register loses writes only with a cache of 7 pages.
func editedRegister(rt *rapid.T) World {
	edit := os.Getenv("TOY_EDIT")
	label, pages := "pages", rapid.IntRange(1, 8)
	switch edit {
	case "draw":
		rapid.SliceOfN(rapid.Int(), 2, 5).Draw(rt, "weights")
	case "filter":
		rapid.IntRange(0, 9).Filter(func(n int) bool { return n > 0 }).Draw(rt, "weight")
	case "range":
		pages = rapid.IntRange(4, 3000)
	case "label":
		label, pages = "cache", rapid.IntRange(1, 3000)
	case "narrow":
		pages = rapid.IntRange(1, 6)
	case "skip":
		if pages.Draw(rt, label) == 7 {
			rt.Skip("this size is no longer supported")
		}
	}
	size := pages.Draw(rt, label)
	synced := size != 7 || os.Getenv("TOY_FIXED") != "" || edit == "skip"

	open := true
	rt.Cleanup(func() { open = os.Getenv("TOY_FIXED") == "" }) // the report of a new failure comes after it
	return func(w *sim.World) scenarios.Setup {
		w.Always("the cleanup has not run", open)
		return registerWorld(w, synced)
	}
}

func impossibleWorlds(t *testing.T) {
	RapidRun(t, 1, func(rt *rapid.T) World {
		core := rapid.IntRange(-5, 1).Draw(rt, "core")
		return func(w *sim.World) scenarios.Setup {
			setup := registerWorld(w, true)
			setup.Core = core
			return setup
		}
	})
}

func drawsInside(rt *rapid.T) World {
	return func(w *sim.World) scenarios.Setup { return registerWorld(w, rapid.Just(true).Draw(rt, "synced")) }
}

// A writer changes its state in another way in each step.
type writer struct {
	env     sim.Env
	written []int
}

func (n *writer) Start(env sim.Env) {
	n.env = env
	n.write()
}

func (n *writer) write() {
	n.written = append(n.written, len(n.written))
	n.env.Log("writes %d", len(n.written))
	n.env.Always("there is room", len(n.written) < 400)
	n.env.After(time.Millisecond, n.write)
}

func (n *writer) Receive(sim.NodeID, sim.Message) {}

func longStory(rt *rapid.T, w *sim.World) {
	w.AddNode("counter", func() sim.Node { return new(writer) })
	rapid.SampledFrom(w.Servers()).Draw(rt, "server")
	w.RunFor(time.Second)
}
