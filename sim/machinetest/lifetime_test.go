//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/history"
)

// A codeService keeps each thing for some time, by its wall clock.
type codeService struct {
	lifetime  time.Duration
	startup   time.Duration // how long it takes to serve again after a restart
	forgetful bool          // a restart loses all things
	change    func(*scenarios.Setup)
}

func (c codeService) scenario() *runner.Scenario {
	return runner.Unwrap(scenarios.New("codes", func(w *sim.World) scenarios.Setup {
		var ends map[string]time.Time
		w.Machine("api", func() {
			if ends != nil {
				time.Sleep(c.startup)
			}
			if ends == nil || c.forgetful {
				ends = make(map[string]time.Time)
			}
			serveFunc(func(out http.ResponseWriter, r *http.Request) {
				switch {
				case r.Method == "PUT":
					ends[r.URL.Path] = time.Now().Round(0).Add(c.lifetime)
				case time.Now().Before(ends[r.URL.Path]):
					fmt.Fprint(out, r.URL.Path)
				default:
					http.NotFound(out, r)
				}
			})
		})
		setup := web.Service{Create: putAndList.Create, Read: web.Request("GET", "http://api/{name}", "")}.Setup(w)
		c.change(&setup)
		return setup
	}))
}

// A tally counts the runs of the first seeds by their outcomes.
type tally struct {
	violated, unknown int
	excused           int    // runs that hold, and have missed data that may have expired
	reason            string // of the last unknown one
}

func tallyOf(t *testing.T, s *runner.Scenario, seeds uint64) (all tally) {
	t.Helper()
	for seed := range seeds {
		r := mustRun(t, s, runner.Config{Seed: seed})
		shown := r.Evidence()
		switch {
		case r.Verdict == checkers.Violated:
			t.Logf("seed %d: %v", seed, r.Violations)
			all.violated++
		case r.Verdict == checkers.Unknown:
			all.unknown, all.reason = all.unknown+1, r.Reason
		case shown.Count(evidence.Expired) > 0:
			all.excused++
		}
	}
	return all
}

func stating(profile string, rest, lifetime time.Duration) func(*scenarios.Setup) {
	return func(s *scenarios.Setup) { s.Faults, s.Rest, s.Lifetime = profile, rest, lifetime }
}

// changed returns a scenario with a change of its setup.
func changed(s *runner.Scenario, change func(*runner.Setup)) *runner.Scenario {
	other := *s
	other.Build = func(w *sim.World, values runner.Values, mistake string) runner.Setup {
		setup := s.Build(w, values, mistake)
		change(&setup)
		return setup
	}
	return &other
}

func lasting(lifetime time.Duration, s *runner.Scenario) *runner.Scenario {
	return changed(s, func(setup *runner.Setup) { setup.Lifetime = lifetime })
}

// withinLifetime is the choice whether a rest ends before any data may expire.
func withinLifetime(value uint64) choice.Override {
	return choice.Override{Key: choice.Key{Domain: "rest", Subject: "within the lifetime"}, Value: value}
}

// outlasting returns a run with a crash and a whole rest.
func outlasting() runner.Config {
	config := resting()
	config.Overrides = append(config.Overrides, withinLifetime(0))
	return config
}

const missedOldData = "missed data that was older than Setup.Lifetime"

func TestStatedLifetimeExcusesExpiry(t *testing.T) {
	for name, c := range map[string]codeService{
		"wrong clocks":  {lifetime: 20 * time.Second, change: stating("clock", -1, 20*time.Second)},
		"a rest":        {lifetime: 83 * time.Second, change: stating("clock", 0, 83*time.Second)},
		"slow restarts": {lifetime: 15 * time.Second, startup: 20 * time.Second, change: stating("crash", -1, 15*time.Second)},
		"one second":    {lifetime: time.Second, change: stating("crash", -1, time.Second)},
	} {
		t.Run(name, func(t *testing.T) {
			got := tallyOf(t, c.scenario(), 20)
			if got.violated+got.unknown > 0 || got.excused == 0 {
				t.Errorf("got %+v: want that all runs hold, and that some are excused", got)
			}
		})
	}
}

func TestStatedLifetimeExcusesNoEarlierLoss(t *testing.T) {
	for name, c := range map[string]codeService{
		"lost in a restart": {lifetime: time.Hour, startup: 10 * time.Second, forgetful: true, change: stating("crash", -1, time.Hour)},
		"shorter than it":   {lifetime: 3 * time.Minute, change: stating("crash", 0, 5*time.Minute)},
	} {
		t.Run(name, func(t *testing.T) {
			got := tallyOf(t, c.scenario(), 10)
			if got.violated == 0 || got.unknown > 0 {
				t.Errorf("got %+v: want violations, and no unknown run", got)
			}
		})
	}
}

func TestDataThatVanishesWithoutFaultsIsUnknownUntilTheLineIsPasted(t *testing.T) {
	for _, lifetime := range []time.Duration{47 * time.Second, 11 * time.Minute} {
		got := tallyOf(t, codeService{lifetime: lifetime, change: stating("crash", 0, 0)}.scenario(), 4)
		line := regexp.MustCompile(`setup\.Lifetime = (\d+) \* time\.(Second|Minute)`).FindStringSubmatch(got.reason)
		if got.violated+got.excused > 0 || line == nil {
			t.Fatalf("%v: got %+v, want unknown runs with a line to paste", lifetime, got)
		}
		pasted, _ := time.ParseDuration(line[1] + strings.ToLower(line[2][:1]))
		got = tallyOf(t, codeService{lifetime: lifetime, change: stating("", 0, pasted)}.scenario(), 12)
		if got.violated+got.unknown > 0 || pasted < lifetime/8 {
			t.Errorf("%v: got %+v with the lifetime %v, want that all runs hold", lifetime, got, pasted)
		}
	}
}

func TestLossByAFaultIsAViolationEvenIfDataAlsoExpires(t *testing.T) {
	c := codeService{lifetime: 10 * time.Minute, forgetful: true, change: stating("", 0, 0)}
	mustEnd(t, mustRun(t, c.scenario(), resting()), "lost creation")
}

func TestExpiryHasOneVerdictWhoeverHasChosenTheFaults(t *testing.T) {
	plan := readPlan(t, `{"at":"1s","for":"3s","fault":"clockjump","node":1,"by":"-58s"}`)
	c := codeService{lifetime: time.Minute, change: stating("", -1, 0)}
	mustEnd(t, mustRun(t, c.scenario(), runner.Config{Seed: 1, Plan: plan}), "unknown", "setup.Lifetime = ")
	c.change = stating("", -1, time.Minute)
	mustEnd(t, mustRun(t, c.scenario(), runner.Config{Seed: 1, Plan: plan}), "holds")
}

// An expiringRegister is a node that keeps one value for 30 seconds, by its wall clock.
type expiringRegister struct {
	env     sim.Env
	value   string
	written time.Time
}

func (e *expiringRegister) Start(env sim.Env) { e.env = env }

func (e *expiringRegister) Receive(sim.NodeID, sim.Message) {}

// Do answers at once, as if the client ran on the node.
func (e *expiringRegister) Do(in history.Input) (history.Output, error) {
	if in.F == history.Write {
		e.value, e.written = in.Value, e.env.Now()
		return history.Output{}, nil
	}
	if e.env.Now().Sub(e.written) > 30*time.Second {
		e.value = ""
	}
	return history.Output{Value: e.value, Found: e.value != ""}, nil
}

func TestValueOfANodeMayExpireByAWrongClock(t *testing.T) {
	withLifetime := func(lifetime time.Duration) *runner.Scenario {
		return runner.Unwrap(scenarios.New("register", func(w *sim.World) scenarios.Setup {
			register := new(expiringRegister)
			w.AddNode("register", func() sim.Node { return register })
			connect := func(p *sim.Process) scenarios.Store {
				p.Sleep(time.Millisecond) // until the node has started
				return register
			}
			return scenarios.Setup{
				Workload: scenarios.Workload{Store: connect}, Check: scenarios.Linearizable(w, "register"),
				Faults: "clock", Lifetime: lifetime,
			}
		}))
	}
	unstated, stated := tallyOf(t, withLifetime(0), 60), tallyOf(t, withLifetime(30*time.Second), 60)
	if unstated.unknown == 0 || unstated.violated+unstated.excused > 0 {
		t.Errorf("without a lifetime: got %+v, want unknown runs", unstated)
	}
	if stated.violated+stated.unknown > 0 || stated.excused != unstated.unknown {
		t.Errorf("with one: got %+v, want that %d runs are excused", stated, unstated.unknown)
	}
}
