package testwriter

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A rally is a world in which a sends "old" to c, exchanges some letters with b, and then sends "new" to c. It fails if c gets
// "old" after "new". Node d only ticks.
type rally struct {
	rounds  int
	without []string // kinds of fault
}

func (r rally) scenario() *runner.Scenario {
	const a, b, c = 1, 2, 3
	return runner.New("rally", func(w *sim.World) runner.Setup {
		rounds, hasNew := 0, false
		begin := func(env sim.Env) {
			env.Send(c, letter{"old"})
			env.Send(b, sealed{"ping"})
		}
		onPong := func(env sim.Env, _ sim.Message) {
			rounds++
			if rounds < r.rounds {
				env.Send(b, sealed{"ping"})
			} else {
				env.Send(c, letter{"new"})
			}
		}
		onPing := func(env sim.Env, _ sim.Message) { env.Send(a, sealed{"pong"}) }
		onLetter := func(_ sim.Env, m sim.Message) {
			w.Never("the old letter comes last", hasNew)
			hasNew = m == letter{"new"}
		}
		var tick func(sim.Env)
		tick = func(env sim.Env) { env.After(20*time.Millisecond, func() { tick(env) }) }

		w.AddNode("a", func() sim.Node {
			return &actor{start: func(env sim.Env) { env.After(100*time.Millisecond, func() { begin(env) }) }, receive: onPong}
		})
		w.AddNode("b", func() sim.Node { return &actor{start: func(sim.Env) {}, receive: onPing} })
		w.AddNode("c", func() sim.Node { return &actor{start: func(sim.Env) {}, receive: onLetter} })
		w.AddNode("d", func() sim.Node { return &actor{start: tick} })
		return runner.Setup{Faults: "network", Without: r.without, Span: time.Second}
	})
}

// failure returns a recorded run whose list has the steps of a calm run up to the new letter, and the old letter last.
func (r rally) failure(t *testing.T) *runner.Result {
	t.Helper()
	config := runner.Config{Plan: faults.Plan{}, Choices: choice.Calm(0).Mode(), Steps: &steplist.List{Observe: true}}
	observed, err := r.scenario().Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	var steps, letters []steplist.Step
	for _, step := range steplist.StepsOf(conduct.Of(observed.World).Taken()) {
		if step.Name == "letter" {
			letters = append(letters, step)
		} else if len(letters) < 2 {
			steps = append(steps, step)
		}
	}
	config.Steps, config.Record = &steplist.List{Steps: append(steps, letters[1], letters[0])}, true
	failure, err := r.scenario().Run(t.Context(), config)
	if err != nil || failure.Verdict != checkers.Violated {
		t.Fatalf("the run does not fail, with the error %v", err)
	}
	return failure
}

// write returns the test for a failure of the rally, or "" if there is no file.
func (r rally) write(t *testing.T, failure *runner.Result) (source string, err error) {
	t.Helper()
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "world_test.go"), []byte(worldFile), 0o666); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, "new_test.go")
	_, err = Write(t.Context(), Request{
		Scenario: r.scenario(), Failure: failure, Path: path, ImportPath: "seedbed.example/internal/search/testwriter",
		Test: "TestWorld", World: func() {},
	})
	data, _ := os.ReadFile(path) // it is missing after an error
	return string(data), err
}

// callsOf returns the lines of a script after its call of MayRefuse, without their comments.
func callsOf(source string) string {
	_, script, _ := strings.Cut(source, "s.MayRefuse()")
	script, _, _ = strings.Cut(script, "\n\t})")
	var calls []string
	for line := range strings.Lines(script) {
		call, _, _ := strings.Cut(line, "//")
		if strings.TrimSpace(call) != "" {
			calls = append(calls, strings.TrimSpace(call))
		}
	}
	return strings.Join(calls, "\n")
}

func TestScriptRunsToAConditionWhereTheOrderDoesNotMatter(t *testing.T) {
	const folded = `s.Fire(a, "scenario")
lateLetterToC := s.Hold(sim.Sent[letter](a, c))
s.Among(a, b).Until("a sends letter to c", func() bool { return s.Has(sim.Sent[letter](a, c)) })
s.Deliver(sim.Sent[letter](a, c))
s.Deliver(lateLetterToC)`
	for name, test := range map[string]struct {
		rally
		want string
	}{
		"many rounds":    {rally{rounds: 10}, folded},
		"more rounds":    {rally{rounds: 100}, folded},
		"without losses": {rally{rounds: 10, without: []string{"loss"}}, folded},
	} {
		source, err := test.write(t, test.failure(t))
		if err != nil || callsOf(source) != test.want {
			t.Errorf("%s: got %v:\n%s\nwant the calls:\n%s", name, err, source, test.want)
		}
	}
}

func TestNothingIsWrittenWithoutAFinishedListOfSteps(t *testing.T) {
	r := rally{rounds: 1}
	for want, change := range map[string]func(*runner.Result){
		`was cut short, so its script would have needless lines. Run "seedbed shrink"`: func(failure *runner.Result) {
			failure.Config.Steps.Unfinished = true
		},
		`has no list of steps for a script. Run "seedbed shrink"`: func(failure *runner.Result) { failure.Config.Steps = nil },
		"because the run is long. Keep the repro file": func(failure *runner.Result) {
			failure.Config.Steps = nil
			failure.SetUnlisted("the run is long")
		},
		"no script that Seedbed can write fails in this way. Keep the repro file": func(failure *runner.Result) {
			failure.Violations[0].Kind = "another"
		},
	} {
		failure := r.failure(t)
		change(failure)
		source, err := r.write(t, failure)
		if err == nil || !strings.Contains(err.Error(), want) || source != "" {
			t.Errorf("got %v, want %q and no file:\n%s", err, want, source)
		}
	}
}

func TestNothingIsWrittenIfTheScriptWouldBeEmpty(t *testing.T) {
	s := runner.New("crash", func(w *sim.World) runner.Setup {
		w.Serve("server", func(p *sim.Process) { p.Never("it starts late", w.Now() > 0) })
		return runner.Setup{Faults: "crash"}
	})
	crash := faults.Entry{At: time.Second, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}
	failure, err := s.Run(t.Context(), runner.Config{Plan: faults.Plan{crash}, Steps: new(steplist.List), Record: true})
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "new_test.go")
	_, err = Write(t.Context(), Request{Scenario: s, Failure: failure, Path: path})
	_, statErr := os.Stat(path)
	if err == nil || !strings.Contains(err.Error(), "its script would be empty. Keep the repro file") || statErr == nil {
		t.Errorf("got %v, want a refusal and no file", err)
	}
}

func TestFaultInAStretchIsNotSaidToBeInTheScript(t *testing.T) {
	r := rally{rounds: 10}
	failure := r.failure(t)
	w := &writer{Request: Request{Scenario: r.scenario(), Failure: failure, Path: "new_test.go"}, ctx: t.Context(), pkg: new(goPackage)}
	w.pkg.name, w.outline = "scripts", newOutline(failure, nil, new(explain.Explanation))
	last := len(w.outline.steps) - 1
	w.outline.needs = map[place][]string{{step: last - 5}: {"b pauses."}, {step: last}: {"a letter is late."}}
	best, err := w.bestDraft()
	if err != nil {
		t.Fatal(err)
	}
	_, source, err := w.format(best)
	doc, script, _ := strings.Cut(string(source), "func Test")
	if err != nil || !strings.Contains(doc, "//\tb pauses.") || strings.Contains(script, "pauses") ||
		!strings.Contains(script, "// Needed fault: a letter is late.") {
		t.Errorf("got %v:\n%s", err, source)
	}
}
