package explore

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/internal/dev/spectest"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
)

func drawHuntSpec(t *rapid.T) store.HuntSpec {
	return store.HuntSpec{
		RunSpec:  spectest.Draw(t),
		Strategy: rapid.SampledFrom([]string{"", "swarm", "any"}).Draw(t, "strategy"),
		Depth:    rapid.IntRange(0, 3).Draw(t, "depth"),
		Domains:  rapid.SampledFrom([][]string{nil, {"crash"}}).Draw(t, "domains"),
		From:     rapid.Uint64Max(1<<63).Draw(t, "from"),
		Ignore:   rapid.SampledFrom([]string{"", "aliasing", `<"a">`}).Draw(t, "ignore"),
	}
}

// A new field of a run or a hunt must become part of its description, or be listed here as one that changes no result.
// Sabotage, Script, KeepLimits and LowLimits do, but such a run is never saved or shared. The hunt that is made from a description has isPart.
// Drawn does too, and a saved run has it among its parameters.
func TestSpecsHaveEveryField(t *testing.T) {
	for _, c := range []struct {
		of, spec reflect.Type
		others   string
	}{
		{reflect.TypeFor[runner.Config](), reflect.TypeFor[runspec.RunSpec](),
			"Source Record Calls Cover Decisions Monitor Sweep Script KeepLimits LowLimits Drawn SparesSecondNodes"},
		{reflect.TypeFor[Hunt](), reflect.TypeFor[store.HuntSpec](),
			"Config Seeds Corpus Workers KeepGoing StuckAfter Enough StopIfUnsupported Process Observe Progress Sabotage isPart " +
				"Test resumable Slow"},
	} {
		for f := range c.of.Fields() {
			if _, has := c.spec.FieldByName(f.Name); has == slices.Contains(strings.Fields(c.others), f.Name) {
				t.Errorf("field %s of %v: in %v: %v", f.Name, c.of, c.spec, has)
			}
		}
	}
}

func TestRunIsTheSameFromItsReproFile(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		spec := spectest.Draw(rt)
		spectest.Same(rt, "configuration", spec, runspec.Of("echo", spec.Config()))
		here, err := executor.Run(t.Context(), spectest.Echo(), spec.Config())
		if err != nil {
			rt.Fatal(err)
		}
		var file bytes.Buffer
		if err := store.NewRepro(here).WriteJSON(&file); err != nil {
			rt.Fatal(err)
		}
		repro, err := store.ReadRepro(&file)
		if err != nil {
			rt.Fatal(err)
		}
		replay, err := replayer.Exact(t.Context(), repro, spectest.Echo(), false)
		if err != nil || !replay.SameTrace || replay.Result.Verdict != here.Verdict {
			rt.Fatalf("repro file: %v, %+v", err, replay)
		}
	})
}
