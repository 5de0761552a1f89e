package fleet

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/internal/search/store"
	"seedbed.example/sim/choice"
)

// Any hunt reaches a worker, through the server, as it was started.
func TestAnyHuntReachesAWorker(t *testing.T) {
	c, known := embedded(t).(*client), []*runner.Scenario{failing()}
	rapid.Check(t, func(rt *rapid.T) {
		draw := choice.NewStream(choice.Seed(rapid.Uint64().Draw(rt, "faults")), "test", "plan")
		plans := []faults.Plan{nil, {}, faults.DrawAny(draw, faults.Shape{Nodes: 1, Span: time.Second})}
		want := store.HuntSpec{
			RunSpec: runspec.RunSpec{
				Scenario:   known[0].ID,
				Parameters: rapid.SampledFrom([]runner.Values{nil, {"span": "1s"}}).Draw(rt, "parameters"),
				Choices:    rapid.SampledFrom([]choice.Mode{{}, {Benign: true}}).Draw(rt, "choices"),
				Overrides:  rapid.SampledFrom([][]choice.Override{nil, {{Value: 1 << 63}}}).Draw(rt, "overrides"),
				Plan:       rapid.SampledFrom(plans).Draw(rt, "plan"),
				LimitPlan:  rapid.Bool().Draw(rt, "limit"),
				Guard:      rapid.Bool().Draw(rt, "guard"),
				EventLimit: rapid.Uint64().Draw(rt, "events"),
			},
			Strategy: rapid.SampledFrom([]string{"", "swarm", "any"}).Draw(rt, "strategy"),
			From:     rapid.Uint64Max(1<<63).Draw(rt, "from"),
			Ignore:   rapid.SampledFrom([]string{"", `<"a">|b`}).Draw(rt, "ignore"),
		}
		h, err := explore.HuntOf(want, known)
		if err != nil {
			rt.Fatal(err)
		}
		h.Seeds = 2
		if _, err := c.join(t.Context(), &h); err != nil {
			rt.Fatal(err)
		}
		defer func() { _ = c.Cancel(t.Context(), h) }()
		open, err := c.open(t.Context(), explore.Worker{Scenarios: known, Log: rt.Logf}, make(map[string]bool))
		if err != nil || len(open) != 1 {
			rt.Fatalf("a worker finds %d hunts, %v", len(open), err)
		}
		runs, err := open[0].runs(known)
		if diff := cmp.Diff(want, runs.Define()); err != nil || diff != "" {
			rt.Fatalf("%v; -started +worker:\n%s", err, diff)
		}
	})
}
