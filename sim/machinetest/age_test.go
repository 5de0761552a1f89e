//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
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

// tally returns how many of the first seeds fail or are unknown, and how many hold because things have expired.
func tally(t *testing.T, s *runner.Scenario, seeds uint64) (failed, excused int) {
	t.Helper()
	for seed := range seeds {
		r := mustRun(t, s, runner.Config{Seed: seed})
		shown := r.Evidence()
		if r.Verdict != checkers.Holds {
			t.Logf("seed %d: %v %s", seed, r.Violations, r.Reason)
			failed++
		} else if shown.Count(evidence.ExcusedExpiry) > 0 {
			excused++
		}
	}
	return failed, excused
}

func withProfile(profile string, rest time.Duration) func(*scenarios.Setup) {
	return func(s *scenarios.Setup) { s.Faults, s.Rest = profile, rest }
}

func TestThingsMayExpireInAnyTimeThatFaultsAdd(t *testing.T) {
	for name, c := range map[string]codeService{
		"wrong clocks":            {lifetime: 20 * time.Second, change: withProfile("clock", -1)},
		"clocks and a given rest": {lifetime: 80 * time.Second, change: withProfile("clock", time.Minute)},
		"slow restarts":           {lifetime: 15 * time.Second, startup: 20 * time.Second, change: withProfile("crash", -1)},
	} {
		t.Run(name, func(t *testing.T) {
			failed, excused := tally(t, c.scenario(), 30)
			if failed > 0 || excused == 0 {
				t.Errorf("%d runs fail, and %d are excused: want none, and some", failed, excused)
			}
		})
	}
}

func TestAddedTimeExcusesNoLoss(t *testing.T) {
	for name, c := range map[string]codeService{
		"lost in a restart":         {lifetime: time.Hour, startup: 10 * time.Second, forgetful: true, change: withProfile("crash", -1)},
		"shorter than a given rest": {lifetime: 3 * time.Minute, change: withProfile("clock", 5*time.Minute)},
		"shorter than the span":     {lifetime: time.Second, change: withProfile("clock", -1)},
	} {
		t.Run(name, func(t *testing.T) {
			failed, excused := tally(t, c.scenario(), 8)
			if failed == 0 || excused > 0 {
				t.Errorf("%d runs fail, and %d are excused: want some, and none", failed, excused)
			}
		})
	}
}

func TestGivenClockJumpMakesNoExpiryAViolation(t *testing.T) {
	c := codeService{lifetime: time.Minute, change: withProfile("", -1)}
	plan := readPlan(t, `{"at":"1s","for":"3s","fault":"clockjump","node":1,"by":"-58s"}`)
	mustEnd(t, mustRun(t, c.scenario(), runner.Config{Seed: 1, Plan: plan}), "unknown", "If things expire")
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
	s := runner.Unwrap(scenarios.New("register", func(w *sim.World) scenarios.Setup {
		register := new(expiringRegister)
		w.AddNode("register", func() sim.Node { return register })
		connect := func(p *sim.Process) scenarios.Store {
			p.Sleep(time.Millisecond) // until the node has started
			return register
		}
		return scenarios.Setup{Workload: scenarios.Workload{Store: connect}, Check: scenarios.Linearizable(w, "register"), Faults: "clock"}
	}))
	failed, excused := tally(t, s, 60)
	if failed > 0 || excused == 0 {
		t.Errorf("%d runs fail, and %d are excused: want none, and some", failed, excused)
	}
}
