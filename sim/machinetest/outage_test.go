//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net/http"
	"os"
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// The answers to the choice of a style.
const (
	outageStyle       = 21
	shortWritesStyle  = 25
	tornWritesStyle   = 27
	failingReadsStyle = 28
)

// inStyle returns a run of the default search that has a style.
func inStyle(style, seed uint64) runner.Config {
	key := choice.Key{Domain: "plan", Subject: "setup style"}
	return runner.Config{Seed: seed, Mixed: true, Overrides: []choice.Override{{Key: key, Value: style}}}
}

func hasKind(plan faults.Plan, kind string) bool {
	return slices.ContainsFunc(plan, func(e faults.Entry) bool { return string(faults.KindOf(e.Fault)) == kind })
}

func mustReplay(t *testing.T, s *runner.Scenario, r *runner.Result) {
	t.Helper()
	again := mustRun(t, s, store.NewRepro(r).Config())
	if again.Hash != r.Hash || kindOf(again) != kindOf(r) {
		t.Errorf("%v: the replay has %s and hash %v, want %s and %v", r.Plan, kindOf(again), again.Hash, kindOf(r), r.Hash)
	}
}

// A dependent is a service that serves only while it reaches its backend.
type dependent struct {
	pause   func(failures int) time.Duration // before the next attempt
	api     bool                             // the backend is an outside API
	tick    time.Duration                    // of a timer of the backend, unless it is 0
	expires time.Duration                    // when it forgets all, unless it is 0
	change  func(*scenarios.Setup)
}

func givesUp(failures int) time.Duration {
	if failures > 30 {
		return 1000 * time.Hour
	}
	return time.Second
}

func quadruples(failures int) time.Duration { return time.Second << (2 * failures) }

func (d dependent) scenario() *runner.Scenario {
	return runner.Unwrap(scenarios.New("dependent", func(w *sim.World) scenarios.Setup {
		healthy := http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})
		if d.api {
			web.API(w, "backend", healthy)
		} else {
			w.Machine("backend", func() {
				go func() {
					for range time.Tick(d.tick) {
						os.Stat("/") // an idle ticker would cost nothing
					}
				}()
				panic(http.ListenAndServe(":80", healthy))
			})
		}
		var texts []string
		w.Machine("notes", func() { d.serve(&texts) })
		setup := web.Service{Create: web.Request("PUT", "http://notes/{name}", ""), List: listNotes}.Setup(w)
		if d.change != nil {
			d.change(&setup)
		}
		return setup
	}))
}

func (d dependent) serve(texts *[]string) {
	failures := 0
	go func() {
		ping := web.Request("GET", "http://backend/", "")
		for {
			time.Sleep(d.pause(failures))
			if _, err := ping(&http.Client{Timeout: time.Second}, web.Thing{}); err != nil {
				failures++
			} else {
				failures = 0
			}
		}
	}()
	if d.expires > 0 {
		time.AfterFunc(d.expires, func() { *texts = nil })
	}
	panic(http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		switch {
		case failures > 0:
			out.WriteHeader(http.StatusServiceUnavailable)
		case r.Method == "GET":
			fmt.Fprint(out, *texts)
		default:
			*texts = append(*texts, r.URL.Path)
		}
	})))
}

func outageOfBackend(t *testing.T, kind string) runner.Config {
	const entry = `{"at":"2s","for":"2m","fault":"outage","node":1,"then":%q,"events":10000}`
	return runner.Config{Seed: 1, Plan: readPlan(t, fmt.Sprintf(entry, kind))}
}

func TestOutageTellsGivingUpFromBackoff(t *testing.T) {
	for _, kind := range []string{"crash", "kill", "isolate", "api"} {
		config := outageOfBackend(t, kind)
		r := mustRun(t, dependent{pause: givesUp, api: kind == "api"}.scenario(), config)
		contains(t, fmt.Sprint(r.Violations), "does not serve again after the faults, for 20m30s")
		r = mustRun(t, dependent{pause: quadruples, api: kind == "api"}.scenario(), config)
		if r.Verdict != checkers.Holds || r.Simulated < 5*time.Minute {
			t.Errorf("%s: got %s %v after %v, want that it holds after its backoff", kind, r.Verdict, r.Violations, r.Simulated)
		}
	}
}

func TestDrawnOutageFailsAndReplays(t *testing.T) {
	s := dependent{pause: givesUp}.scenario()
	for seed := range uint64(20) {
		r := mustRun(t, s, inStyle(outageStyle, seed))
		if kindOf(r) == "unavailable" {
			mustReplay(t, s, r)
			return
		}
	}
	t.Error("no run has failed")
}

func TestCostlyOutageIsCutShort(t *testing.T) {
	exits := func(failures int) time.Duration {
		if failures > 0 {
			os.Exit(1)
		}
		return 200 * time.Millisecond
	}
	for name, d := range map[string]dependent{
		"busy backend": {pause: quadruples, tick: time.Millisecond},
		"crash loop":   {pause: exits},
		"busy retries": {pause: func(failures int) time.Duration { return time.Second >> min(10*failures, 10) }},
	} {
		r := mustRun(t, d.scenario(), outageOfBackend(t, "kill"))
		end := r.Span()
		if r.Verdict != checkers.Holds || end > 100*time.Second || r.Counts.Events > 50_000 {
			t.Errorf("%s: got %s %v, with faults until %v and %d events", name, r.Verdict, r.Violations, end, r.Counts.Events)
		}
	}
}

func TestOutageNeedsAnOpenSetup(t *testing.T) {
	type run struct {
		*scenarios.Setup
		*runner.Config
	}
	for name, change := range map[string]func(run){
		"":          func(run) {},
		"span":      func(r run) { r.Span = 4 * time.Second },
		"bound":     func(r run) { r.Bound = 10 * time.Second },
		"without":   func(r run) { r.Without = []string{"outage"} },
		"its kinds": func(r run) { r.Without = []string{"crash", "stop", "isolate"} },
		"reliable":  func(r run) { r.Without, r.Reliable = []string{"isolate"}, []sim.NodeID{1, 2} },
		"profile":   func(r run) { r.Faults = "crash" },
		"parameter": func(r run) { r.Parameters = map[string]string{"span": "5s"} },
	} {
		config := inStyle(outageStyle, 1)
		change(run{new(scenarios.Setup), &config})
		d := dependent{pause: quadruples, change: func(s *scenarios.Setup) { change(run{s, new(runner.Config)}) }}
		r := mustRun(t, d.scenario(), config)
		if hasKind(r.Plan, "outage") != (name == "" || name == "bound") {
			t.Errorf("%q: got the plan %v", name, r.Plan)
		}
	}
}

func TestExpiryDuringAnOutageIsNoLoss(t *testing.T) {
	// It is never restarted, and it does not back off, so no other run lasts until the expiry.
	d := dependent{pause: func(int) time.Duration { return 2 * time.Second }, expires: 100 * time.Second}
	for lifetime, want := range map[time.Duration]string{0: "unknown", 90 * time.Second: "holds"} {
		d.change = func(s *scenarios.Setup) { s.Reliable, s.Lifetime = []sim.NodeID{2}, lifetime }
		mustEnd(t, mustRun(t, d.scenario(), outageOfBackend(t, "isolate")), want)
	}
}
