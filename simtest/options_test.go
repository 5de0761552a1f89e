package simtest

import (
	"encoding/json"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// The toy TestOptions has the options that testdata/script/options.txt gives it.
func init() {
	toys = append(toys, testing.InternalTest{Name: "TestOptions", F: func(t *testing.T) {
		var o Options
		if err := json.Unmarshal([]byte(os.Getenv("TOY_OPTIONS")), &o); err != nil {
			t.Fatal(err)
		}
		world := dieWorld
		if os.Getenv("TOY_RESTARTS") != "" {
			world = restartWorld
		}
		o.Run(t, 50, world)
	}})
}

// restartWorld fails when its server restarts. Only a strategy or a parameter causes that.
func restartWorld(w *sim.World) scenarios.Setup {
	starts := 0
	w.Serve("server", func(p *sim.Process) {
		starts++
		p.Never("a restart", starts == 2)
		p.Sleep(sim.MaxTime)
	})
	return scenarios.Setup{Faults: "calm", Span: time.Second}
}

// dieWorld fails in one way for a five, and in another for a six.
func dieWorld(w *sim.World) scenarios.Setup {
	w.Go("player", func(p *sim.Process) {
		thrown := p.Rand("die").N(6) + 1
		p.Never("earlier", thrown == 6 && os.Getenv("TOY_EARLIER") != "") //seedbed:allow the same in each run
		p.Sleep(time.Millisecond)                                         // a run ends after the event with a violation
		p.Never("a five", thrown == 5)
		p.Never("a six", thrown == 6)
	})
	return scenarios.Setup{Faults: "calm"}
}

func withOptions(t *testing.T, o Options, variables ...string) (settings, error) {
	t.Helper()
	s, err := readSettings(environment(variables...))
	if err != nil {
		t.Fatal(err)
	}
	err = s.addOptions(o, runner.Unwrap(scenarios.New("TestX", fairWorld)))
	return s, err
}

func TestVariableReplacesTheParametersThatItNames(t *testing.T) {
	type values = map[string]string
	plan := t.TempDir() + "/plan.json"
	if err := os.WriteFile(plan, []byte(`[]`), 0o644); err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		option   values
		variable string
		want     values
		planned  bool
	}{
		{values{"clients": "2", "keys": "4"}, "keys=5 span=1s", values{"clients": "2", "keys": "5", "span": "1s"}, false},
		{values{"faults": plan}, "keys=5", values{"keys": "5"}, true},
		{values{"faults": plan}, "faults=crash", values{"faults": "crash"}, false},
		{values{"faults": "crash"}, "faults=" + plan, values{}, true},
	} {
		s, err := withOptions(t, Options{Parameters: test.option}, setVariable+"="+test.variable)
		diff := cmp.Diff(test.want, s.config.Parameters)
		if err != nil || diff != "" || (s.config.Plan != nil) != test.planned {
			t.Errorf("%v and %q: error %v, plan %#v\n%s", test.option, test.variable, err, s.config.Plan, diff)
		}
	}
}

func TestIgnoredPatternsDoNotChangeEachOther(t *testing.T) {
	s, err := withOptions(t, Options{Ignore: []string{"(?i)^one", `\Qa.b`, "^two$"}}, ignoreVariable+"=three")
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]bool{
		"ONE": true, "a.b": true, "two": true, "three": true,
		"none": false, "axb": false, "TWO": false, "two more": false, "THREE": false,
	} {
		if got := s.ignore.MatchString(text); got != want {
			t.Errorf("%v ignores %q: %v, want %v", s.ignore, text, got, want)
		}
	}
}

func TestWrongOptionIsNamedEvenIfAVariableReplacesIt(t *testing.T) {
	for want, o := range map[string]Options{
		"Options.Ignore: error parsing regexp: missing closing ): `(a`": {Ignore: []string{"b", "(a"}},
		`Options.Ignore: ["a|"] matches the empty text`:                 {Ignore: []string{"a|"}},
		`Options.Strategy is "ptc": want one of random, `:               {Strategy: "ptc"},
		`Options.Strategy is "replay"`:                                  {Strategy: "replay"},

		`Options.Parameters: parameter keys: "0": want a number`:    {Parameters: map[string]string{"keys": "0"}},
		`Options.Parameters: there is no parameter "key": want one`: {Parameters: map[string]string{"key": "1"}},
		`Options.Parameters: there is no profile "crsh": want one`:  {Parameters: map[string]string{"faults": "crsh"}},
	} {
		_, err := withOptions(t, o, strategyVariable+"=pct", setVariable+"=keys=1 faults=calm")
		if err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%+v: %v, want %s", o, err, want)
		}
	}
}

func TestAnyStrategyKeepsTheSizesOfTheSetup(t *testing.T) {
	Options{Strategy: "any"}.Run(t, 20, func(w *sim.World) scenarios.Setup {
		w.Serve("server", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
		return scenarios.Setup{Workload: scenarios.Workload{Clients: 2, Client: func(c *scenarios.Client) {
			c.Always("two clients", c.Number <= 2)
			c.Sleep(5 * time.Second)
		}}}
	})
}
