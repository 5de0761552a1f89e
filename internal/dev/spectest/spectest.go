// Package spectest is for tests that a description of a run loses nothing on its way to a file or another process.
package spectest

import (
	"encoding/json"
	"reflect"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/runspec"
	"seedbed.example/protocols/mistake"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// Echo returns a scenario whose result depends on every field of a RunSpec.
func Echo() *runner.Scenario {
	return &runner.Scenario{
		ID: "echo",
		Parameters: []runner.Parameter{runner.Nodes(3, 3, 3), runner.Size("rounds", "", 5, 1, 9),
			runner.Faults("chaos")},
		Mistakes: []mistake.Mistake{{ID: "echo.changesMessages"}},
		Build: func(w *sim.World, values runner.Values, planted string) runner.Setup {
			for id := range sim.NodeID(3) {
				w.Serve("node "+(id+1).String(), func(p *sim.Process) {
					for range values.Int("rounds") {
						p.Sleep(p.Rand("pause").Between(time.Millisecond, 100*time.Millisecond))
						message := []int{1}
						p.Send((id+1)%3+1, message)
						if planted != "" {
							message[0]++
						}
					}
					p.Sleep(sim.MaxTime)
				})
			}
			return runner.Setup{Span: time.Second, MaxDown: 1}
		},
	}
}

// Draw draws a run of [Echo].
func Draw(t *rapid.T) runspec.RunSpec {
	s := runspec.RunSpec{
		Scenario: "echo",
		Parameters: rapid.SampledFrom([]runner.Values{nil, {"rounds": "2"}, {"faults": "network"}}).Draw(t,
			"parameters"),
		Mistake:    rapid.SampledFrom([]string{"", "echo.changesMessages"}).Draw(t, "mistake"),
		Seed:       rapid.Uint64().Draw(t, "seed"),
		Choices:    rapid.SampledFrom([]choice.Mode{{}, {Benign: true}, choice.Calm(7).Mode(), {Changes: 2, Steps: 9}}).Draw(t, "choices"),
		LimitPlan:  rapid.Bool().Draw(t, "limit"),
		Guard:      rapid.Bool().Draw(t, "guard"),
		EventLimit: rapid.SampledFrom([]uint64{0, 7}).Draw(t, "events"),
	}
	if rapid.Bool().Draw(t, "overrides") {
		s.Overrides = []choice.Override{{Key: choice.Key{Domain: "rand", Subject: "node 1 pause"}, Value: 12345}}
	}
	switch rapid.IntRange(0, 2).Draw(t, "plan") {
	case 1:
		s.Plan = faults.Plan{}
	case 2:
		shape := faults.Shape{Nodes: 3, Span: time.Second, MaxDown: 1, MaxDrift: faults.DefaultMaxDrift}
		s.Plan = faults.DrawAny(choice.NewStream(choice.Seed(s.Seed), "test", "plan"), shape)
		if s.Plan.Sort(); !s.LimitPlan {
			s.Plan = append(faults.Plan{}, faults.Limit(s.Plan, shape)...)
		}
	}
	return s
}

// Same ends the test if two values differ.
func Same[T any](t *rapid.T, where string, want, got T) {
	t.Helper()
	if !reflect.DeepEqual(want, got) {
		t.Fatalf("%s:\nwant %+v\ngot  %+v", where, want, got)
	}
}

// ViaJSON returns what is left of a value after it was encoded and decoded.
func ViaJSON[T any](t *rapid.T, v T) (copied T) {
	text, err := json.Marshal(v)
	if err == nil {
		err = json.Unmarshal(text, &copied)
	}
	if err != nil {
		t.Fatal(err)
	}
	return copied
}
