package explore

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/checkers"
	"seedbed.example/protocols/mistake"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// TestMain lets the test binary be a worker process for the scenario echo.
func TestMain(m *testing.M) {
	if Served() == "echo" {
		if err := Serve(context.Background(), echo()); err != nil {
			panic(err)
		}
		return
	}
	os.Exit(m.Run())
}

// echo is a scenario whose result depends on every field of a RunSpec.
func echo() *scenarios.Scenario {
	return &scenarios.Scenario{
		ID: "echo",
		Parameters: []scenarios.Parameter{scenarios.Nodes(3, 3, 3), scenarios.Size("rounds", "", 5, 1, 9),
			scenarios.Faults("chaos")},
		Mistakes: []mistake.Mistake{{ID: "echo.changesMessages"}},
		Build: func(w *sim.World, values scenarios.Values, planted string) scenarios.Setup {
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
			return scenarios.Setup{Span: time.Second, MaxDown: 1}
		},
	}
}

func drawRunSpec(t *rapid.T) RunSpec {
	s := RunSpec{
		Scenario: "echo",
		Parameters: rapid.SampledFrom([]scenarios.Values{nil, {"rounds": "2"}, {"faults": "network"}}).Draw(t,
			"parameters"),
		Mistake:    rapid.SampledFrom([]string{"", "echo.changesMessages"}).Draw(t, "mistake"),
		Seed:       rapid.Uint64().Draw(t, "seed"),
		Choices:    rapid.SampledFrom([]choice.Mode{{}, {Benign: true}, {Changes: 2, Steps: 9}}).Draw(t, "choices"),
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
			s.Plan = append(faults.Plan{}, s.Plan.Limit(shape)...)
		}
	}
	return s
}

func drawHuntSpec(t *rapid.T) HuntSpec {
	return HuntSpec{
		RunSpec:  drawRunSpec(t),
		Strategy: rapid.SampledFrom([]string{"", "swarm", "any"}).Draw(t, "strategy"),
		Depth:    rapid.IntRange(0, 3).Draw(t, "depth"),
		Domains:  rapid.SampledFrom([][]string{nil, {"crash"}}).Draw(t, "domains"),
		From:     rapid.Uint64Max(1<<63).Draw(t, "from"),
		Guarded:  rapid.Uint64Max(3).Draw(t, "guarded"),
		Ignore:   rapid.SampledFrom([]string{"", "aliasing", `<"a">`}).Draw(t, "ignore"),
	}
}

// A new field of a run or a hunt must become part of its description, or be listed here as one that changes no result.
func TestSpecsHaveEveryField(t *testing.T) {
	for _, c := range []struct {
		of, spec reflect.Type
		others   string
	}{
		{reflect.TypeFor[scenarios.Config](), reflect.TypeFor[RunSpec](),
			"Source Record Calls Cover Decisions Monitor Sweep"},
		{reflect.TypeFor[Hunt](), reflect.TypeFor[HuntSpec](),
			"Config Seeds Corpus Workers KeepGoing StuckAfter Process Observe Progress"},
	} {
		for f := range c.of.Fields() {
			if _, has := c.spec.FieldByName(f.Name); has == slices.Contains(strings.Fields(c.others), f.Name) {
				t.Errorf("field %s of %v: in %v: %v", f.Name, c.of, c.spec, has)
			}
		}
	}
}

func sameSpec[T any](t *rapid.T, where string, want, got T) {
	t.Helper()
	if !reflect.DeepEqual(want, got) {
		t.Fatalf("%s:\nwant %+v\ngot  %+v", where, want, got)
	}
}

func viaJSON[T any](t *rapid.T, v T) (copied T) {
	text, err := json.Marshal(v)
	if err == nil {
		err = json.Unmarshal(text, &copied)
	}
	if err != nil {
		t.Fatal(err)
	}
	return copied
}

func TestRunIsTheSameInAWorkerProcessAndFromItsReproFile(t *testing.T) {
	worker, err := startRemote(Process(t.Context(), "echo"))
	if err != nil {
		t.Fatal(err)
	}
	defer worker.close()
	rapid.Check(t, func(rt *rapid.T) {
		spec := drawRunSpec(rt)
		sameSpec(rt, "configuration", spec, SpecOf("echo", spec.Config()))
		here, err := Run(t.Context(), echo(), spec.Config())
		if err != nil {
			rt.Fatal(err)
		}
		there, ok, err := worker.run("echo", job{config: spec.Config()})
		if err != nil || !ok {
			rt.Fatalf("the worker has no verdict: %v", err)
		}
		sameSpec(rt, "worker process", viaJSON(rt, sentSummaryOf(here)), there.summary)

		var file bytes.Buffer
		if err := NewRepro(here).WriteJSON(&file); err != nil {
			rt.Fatal(err)
		}
		repro, err := ReadRepro(&file)
		if err != nil {
			rt.Fatal(err)
		}
		replay, err := repro.Replay(t.Context(), echo(), false)
		if err != nil || !replay.SameTrace || replay.Result.Verdict != here.Verdict {
			rt.Fatalf("repro file: %v, %+v", err, replay)
		}
	})
}

func TestHuntIsTheSameWhenItIsResumedOrDivided(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		spec := drawHuntSpec(rt)
		sent := viaJSON(rt, spec) // as a fleet does
		h, err := sent.Hunt([]*scenarios.Scenario{echo()})
		if err != nil {
			rt.Fatal(err)
		}
		sameSpec(rt, "hunt", spec, h.Define())
		h.Seeds, h.KeepGoing = 4, true
		whole, err := h.Run(t.Context())
		if err != nil {
			rt.Fatal(err)
		}
		type result struct {
			Verdict  checkers.Verdict
			Reason   string
			Ignored  uint64
			Failures []Failure
		}
		resultOf := func(r *Report) result {
			return viaJSON(rt, result{r.Verdict(), r.Reason(), r.IgnoredRuns(), r.Failures})
		}

		parts := make(chan *Part, 1)
		parts <- viaJSON(rt, whole.Part())
		close(parts)
		sameSpec(rt, "parts", resultOf(whole), resultOf(h.Collect(t.Context(), parts)))

		dir := t.TempDir()
		var resumed *Report
		for _, h.Seeds = range []uint64{2, 4, 4} {
			session, err := OpenSession(dir, &h)
			if err == nil {
				resumed, err = session.Run(t.Context(), h)
			}
			if err != nil {
				rt.Fatal(err)
			}
		}
		sameSpec(rt, "saved state", resultOf(whole), resultOf(resumed))
	})
}

func TestOnlyAChildOfTheHuntServes(t *testing.T) {
	for _, inherited := range []string{"echo", "1234567 echo"} {
		if t.Setenv(ServedVariable, inherited); Served() != "" {
			t.Errorf("with %s=%s the process serves %q", ServedVariable, inherited, Served())
		}
	}
}

func TestWorkerProcessThatEndsIsAnError(t *testing.T) {
	worker, err := startRemote(exec.CommandContext(t.Context(), os.Args[0], "-test.run=^$"))
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := worker.run("echo", job{}); err == nil ||
		!regexp.MustCompile("has ended: .*\n.*no tests").MatchString(err.Error()) {
		t.Errorf("the error is %v", err)
	}
}
