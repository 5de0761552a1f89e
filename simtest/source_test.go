package simtest

import (
	"math"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestChoicesAreDrawnOnce(t *testing.T) {
	draws := uint64(0)
	source := newDrawnSource(0, func(_ *choice.Topic, n uint64) uint64 { draws++; return draws % n })
	a, b := choice.NewTopic("network loss", "a"), choice.NewTopic("network loss", "b")
	first := []uint64{source.Choose(&a, 0, 10), source.Choose(&b, 0, 10), source.Choose(&a, 7, 10)}
	again := []uint64{source.Choose(&a, 0, 10), source.Choose(&b, 0, 10), source.Choose(&a, 7, 10)}
	if diff := cmp.Diff([]uint64{1, 2, 3}, first); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(first, again); diff != "" {
		t.Errorf("the second time:\n%s", diff)
	}
	if got := source.Choose(&a, 7, 2); got != 1 {
		t.Errorf("with 2 answers left it is %d, want 1", got)
	}
}

// Latencies, and all choices after the first thousand, are answered by a seed.
func TestBulkChoicesAreNotDrawn(t *testing.T) {
	const seed = 99
	source := newDrawnSource(seed, func(_ *choice.Topic, n uint64) uint64 { return 0 })
	latency, loss := choice.NewTopic("network latency", "1->2 Vote"), choice.NewTopic("network loss", "1->2 Vote")
	for i := range uint64(maxDrawn + 100) {
		if got, want := source.Choose(&latency, i, 1e9), choice.Seed(seed).Choose(&latency, i, 1e9); got != want {
			t.Fatalf("latency %d: %d, want %d", i, got, want)
		}
		want := uint64(0)
		if i >= maxDrawn {
			want = choice.Seed(seed).Choose(&loss, i, 1e9)
		}
		if got := source.Choose(&loss, i, 1e9); got != want {
			t.Fatalf("loss %d: %d, want %d", i, got, want)
		}
	}
	if got := newDrawnSource(0, nil).Choose(&latency, 0, 1e9); got != 0 {
		t.Errorf("seed 0 answers %d, want 0", got)
	}
}

func TestBytesCanGiveEveryAnswer(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		n := rapid.Uint64Range(2, math.MaxUint64).Draw(t, "n")
		bytes := rapid.SliceOfN(rapid.Byte(), 0, 4).Draw(t, "bytes")
		if got := takeBytes(&bytes, n); got >= n {
			t.Fatalf("%d of [0, %d)", got, n)
		}
	})
	for _, n := range []uint64{2, 3, 256, 257, 1e6, math.MaxUint64} {
		none, zeros, most := []byte{}, []byte{0, 0, 0}, []byte{255, 255, 7}
		if a, b, c := takeBytes(&none, n), takeBytes(&zeros, n), takeBytes(&most, n); a != 0 || b != 0 || c != n-1 {
			t.Errorf("n=%d: %d without bytes, %d for zeros, %d for the highest bytes", n, a, b, c)
		}
	}
}

func TestEmptyAndZeroInputsGiveBenignRun(t *testing.T) {
	p := newProperty(t, unsyncedWorld)
	benign, err := p.scenario.Run(t.Context(), runner.Config{Choices: choice.Mode{Benign: true}, Plan: faults.Plan{}})
	if err != nil {
		t.Fatal(err)
	}
	for _, in := range []fuzzInput{{}, {make([]byte, 100), make([]byte, 100)}} {
		result, err := p.scenario.Run(t.Context(), in.config())
		if err != nil {
			t.Fatal(err)
		}
		if len(result.Plan) > 0 || result.Hash != benign.Hash {
			t.Errorf("%d bytes: a plan of %d, hash %v, want none and %v", len(in.plan), len(result.Plan), result.Hash, benign.Hash)
		}
	}
}

func TestConfigOfByteSourceRepeatsRun(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		worlds := []World{unsyncedWorld, evictingWorld, lateRetryWorld, lateRepairWorld}
		p := newProperty(t, worlds[rapid.IntRange(0, len(worlds)-1).Draw(rt, "world")])
		bytes := rapid.SliceOfN(rapid.Byte(), 8, -1)
		input := fuzzInput{bytes.Draw(rt, "plan"), bytes.Draw(rt, "choices")}
		first, err := p.scenario.Run(t.Context(), input.config())
		if err != nil {
			rt.Fatal(err)
		}
		second, err := p.scenario.Run(t.Context(), withoutBytes(first))
		if err != nil {
			rt.Fatal(err)
		}
		if first.Hash != second.Hash || first.Verdict != second.Verdict {
			rt.Fatalf("%v %v, then %v %v", first.Hash, first.Verdict, second.Hash, second.Verdict)
		}
	})
}

func TestDrawnPlanIsValid(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shape := faults.Shape{Nodes: rapid.IntRange(1, 7).Draw(t, "nodes"), Span: 5 * time.Second, Kinds: []string{"Vote"}, MaxDown: rapid.IntRange(0, 2).Draw(t, "max down")}
		plan := Plan(t, shape)
		if err := plan.Check(shape); err != nil {
			t.Fatal(err)
		}
		for i, e := range plan {
			if i > 0 && e.At < plan[i-1].At {
				t.Fatalf("not sorted by time:\n%v", plan)
			}
		}
		for _, e := range Plan(t, shape, "crash") {
			if faults.KindOf(e.Fault) != "crash" {
				t.Fatalf("want only crashes: %v", e)
			}
		}
	})
}

func FuzzRegister(f *testing.F) {
	Fuzz(f, func(w *sim.World) scenarios.Setup { return registerWorld(w, true) })
}

func TestRegisterWithSyncPasses(t *testing.T) {
	Run(t, Seeds(1000), func(w *sim.World) scenarios.Setup { return registerWorld(w, true) })
}
