//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/realcode/child"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/shrinker"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

func readPlan(t *testing.T, entries ...string) faults.Plan {
	plan, err := faults.ReadPlan(strings.NewReader("[" + strings.Join(entries, ",") + "]"))
	if err != nil {
		t.Fatal(err)
	}
	return plan
}

// reactions has three servers, whose versions differ in what they do when they get SIGTERM.
func reactions(profile string) *runner.Scenario {
	return runner.Unwrap(scenarios.New("reactions", func(w *sim.World) scenarios.Setup {
		for _, name := range []string{"a", "b", "c"} {
			w.Program(name, binary("term", "dies"), binary("term", "hangs"), binary("term", "fails"))
		}
		recovered := false
		w.At(7*time.Second, func() { recovered = w.Up(1) && w.Up(2) && w.Up(3) })
		return scenarios.Setup{Faults: profile, Core: 3, Bound: 4 * time.Second, Done: func() bool { return recovered }}
	}))
}

func TestPlansStopAndUpgradePrograms(t *testing.T) {
	defer child.Keep()()
	const turns = `"every":"1s","grace":"300ms"`
	for name, test := range map[string]struct {
		plan []string
		want string
	}{
		"there and back": {[]string{
			`{"at":"1s","fault":"upgrade","nodes":[2,1],"version":1,"down":"100ms",` + turns + `}`,
			`{"at":"3s","fault":"rollback","nodes":[1],` + turns + `}`,
		}, "2: signal: terminated, 2: hangs at 1.100, 1: signal: terminated, 1: hangs at 2.100, " +
			"1: signal: killed, 1: dies at 3.300"},
		"half-way": {[]string{`{"at":"1s","for":"1s","fault":"upgrade","nodes":[3,1],"version":2,` + turns + `}`},
			"3: signal: terminated, 3: fails at 1.000"},
		"beyond the faults": {[]string{`{"at":"4.5s","fault":"upgrade","nodes":[3,1],"version":2,` + turns + `}`},
			"3: signal: terminated, 3: fails at 4.500"},
		"during a crash": {[]string{
			`{"at":"1s","for":"1s","fault":"crash","nodes":[1]}`,
			`{"at":"1.5s","fault":"upgrade","nodes":[1],"version":1,` + turns + `}`,
		}, "1: hangs at 2.000"},
		"around a crash": {[]string{
			`{"at":"1s","for":"2s","fault":"stop","node":1,"grace":"1s"}`,
			`{"at":"1.5s","for":"1ms","fault":"crash","nodes":[1]}`,
		}, "1: signal: terminated, 1: dies at 3.000"},
		"long grace": {[]string{
			`{"at":"1s","fault":"upgrade","nodes":[1],"version":1,` + turns + `}`,
			`{"at":"2s","for":"1s","fault":"stop","node":1,"grace":"1h"}`,
		}, "1: signal: terminated, 1: hangs at 1.000, 1: signal: killed, 1: hangs at 5.400"},
	} {
		r, err := reactions("calm").Run(t.Context(), runner.Config{Plan: readPlan(t, test.plan...), Record: true})
		if err != nil || r.Verdict != checkers.Holds {
			t.Fatalf("%s: got %v, %v", name, r, err)
		}
		var got []string
		for _, e := range r.World.Trace().Events {
			if e.At > 0 && (e.Kind == sim.NoteEvent || e.Kind == sim.HaltEvent) {
				got = append(got, fmt.Sprintf("%v: %s", e.Node, e.Detail))
			}
		}
		if got := strings.Join(got, ", "); got != test.want {
			t.Errorf("%s:\ngot  %s\nwant %s", name, got, test.want)
		}
	}
}

func TestDeploymentsFailNoCorrectProgram(t *testing.T) {
	defer child.Keep()()
	for _, profile := range []string{"deploy", "chaos"} {
		injected := make(map[string]int)
		for _, seed := range slow.Seeds(12, 300) {
			r, err := reactions(profile).Run(t.Context(), runner.Config{Seed: seed})
			if err != nil || r.Verdict != checkers.Holds {
				t.Fatalf("%s, seed %d: got %+v, %v", profile, seed, r, err)
			}
			for _, kind := range []string{"stop", "upgrade", "rollback"} {
				injected[kind] += r.Injected[kind]
			}
			for _, s := range (*engine.World)(r.World).Situations() {
				if s.Held != s.Asked {
					t.Errorf("%s, seed %d: %+v", profile, seed, s)
				}
			}
		}
		if injected["stop"] == 0 || injected["upgrade"] == 0 || injected["rollback"] == 0 {
			t.Errorf("%s has injected %v", profile, injected)
		}
	}
}

func TestBugOfANewVersionShrinksToOneUpgrade(t *testing.T) {
	defer child.Keep()()
	s := runner.Unwrap(scenarios.New("upgrade", func(w *sim.World) scenarios.Setup {
		w.Program("a", binary("term", "fails"), binary("term", "asserts"))
		w.Program("b", binary("term", "fails"), binary("term", "fails"))
		return scenarios.Setup{Faults: "deploy"}
	}))
	config := runner.Config{Plan: readPlan(t,
		`{"at":"0.2s","for":"100ms","fault":"stop","node":2,"grace":"1s"}`,
		`{"at":"1s","fault":"upgrade","nodes":[2,1],"version":1,"every":"1s","grace":"500ms","down":"10ms"}`,
		`{"at":"4s","fault":"rollback","nodes":[1,2],"every":"100ms","grace":"50ms"}`)}
	shrunk, err := shrinker.Shrink{Scenario: s}.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	config = shrunk.Result.Config
	config.Record = true
	r, err := s.Run(t.Context(), config)
	if err != nil || len(r.Plan) != 2 {
		t.Fatalf("got %v, %v", r, err)
	}
	contains(t, explain.Run(r).String(), "upgrade a to version 1, with a grace period", "stop a with SIGTERM",
		"a exits: exit status 1", "fails at 0.000", "a restarts as version 1", `"drained" does not hold at a`)
}

func TestDeploymentsNeedProgramsAndVersions(t *testing.T) {
	upgrade := readPlan(t, `{"at":"1s","fault":"upgrade","nodes":[1],"version":3,"every":"1s","grace":"1ms"}`)
	_, err := reactions("calm").Run(t.Context(), runner.Config{Plan: upgrade})
	contains(t, fmt.Sprint(err), "node 1 has no version 3: its last is 2")
	r, err := runner.Unwrap(scenarios.New("machine", func(w *sim.World) scenarios.Setup {
		w.Machine("a", idle)
		return scenarios.Setup{Faults: "deploy"}
	})).Run(t.Context(), runner.Config{})
	if err != nil || r.Injected["crash"] == 0 {
		t.Errorf("without programs: %v, %v, want crashes", r, err)
	}
	_, err = runner.Unwrap(scenarios.New("machine", func(w *sim.World) scenarios.Setup {
		w.MachineWith("a", idle, sim.Command{})
		return scenarios.Setup{Faults: "deploy", Without: []string{"stop"}}
	})).Run(t.Context(), runner.Config{})
	contains(t, fmt.Sprint(err), `"deploy" has no fault for this world`)
}

// Nobody promises that version 2 can follow version 0, so such a run would fail after the fix too.
func TestShrinkingSkipsNoVersion(t *testing.T) {
	defer child.Keep()()
	s := runner.Unwrap(scenarios.New("upgrades", func(w *sim.World) scenarios.Setup {
		w.Program("a", binary("term", "fails"), binary("term", "fails"), binary("term", "asserts"))
		return scenarios.Setup{Faults: "deploy"}
	}))
	config := runner.Config{Plan: readPlan(t,
		`{"at":"1s","fault":"upgrade","nodes":[1],"version":1,"every":"1s","grace":"500ms"}`,
		`{"at":"2s","fault":"upgrade","nodes":[1],"version":2,"every":"1s","grace":"500ms"}`,
		`{"at":"4s","for":"100ms","fault":"stop","node":1,"grace":"1s"}`)}
	shrunk, err := shrinker.Shrink{Scenario: s, Runs: 30}.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	contains(t, shrunk.Result.Plan.String(), "to version 1", "to version 2")
}
