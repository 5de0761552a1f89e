//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// A shelf is the state of a small service. It is a variable of the test, so only a handler can lose any of it.
type shelf struct {
	world  *sim.World
	names  []string
	starts int
	old    int           // how many names there were at the latest start
	began  time.Duration // that start
	asked  int           // the number of requests
}

type shelfHandler func(s *shelf, out http.ResponseWriter, r *http.Request)

func shelfService(calls web.Service, handler shelfHandler) *runner.Scenario {
	return runner.Unwrap(scenarios.New("shelf", func(w *sim.World) scenarios.Setup {
		s := &shelf{world: w}
		w.Machine("api", func() {
			s.starts, s.old, s.began = s.starts+1, len(s.names), w.Now()
			serveFunc(func(out http.ResponseWriter, r *http.Request) {
				s.asked++
				handler(s, out, r)
			})
		})
		return calls.Setup(w)
	}))
}

func (s *shelf) add(r *http.Request) int {
	s.names = append(s.names, r.URL.Path[1:])
	return len(s.names)
}

// listing returns a handler for putAndList.
func listing(list func(*shelf) []string) shelfHandler {
	return func(s *shelf, out http.ResponseWriter, r *http.Request) {
		if r.Method == "GET" {
			fmt.Fprint(out, list(s))
		} else {
			s.add(r)
		}
	}
}

func allNames(s *shelf) []string { return s.names }

func runWithCrash(t *testing.T, s *runner.Scenario) *runner.Result {
	t.Helper()
	return mustRun(t, s, runner.Config{Seed: 1, Plan: crashOf(1, 2500*time.Millisecond)})
}

func mustEnd(t *testing.T, r *runner.Result, kind string, texts ...string) {
	t.Helper()
	examined := r.Evidence()
	got := fmt.Sprint(r.Violations, r.Reason, examined.Summary(), examined.Unused())
	if kindOf(r) != kind {
		t.Errorf("got %s, want %s: %s", kindOf(r), kind, got)
	}
	contains(t, got, texts...)
}

func TestLossCountsOnlyIfTheControlFindsTheThings(t *testing.T) {
	newest := listing(func(s *shelf) []string { return s.names[max(0, len(s.names)-10):] })
	mustEnd(t, runWithCrash(t, shelfService(putAndList, newest)), "unknown", "even without faults", "{page}")

	// Here the checks come late because of the crash, and the control must wait as long.
	expiring := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		switch {
		case s.starts > 1 && s.world.Now() < 15*time.Second:
			out.WriteHeader(http.StatusServiceUnavailable)
		case s.world.Now() < 15*time.Second:
			listing(allNames)(s, out, r)
		}
	}
	mustEnd(t, runWithCrash(t, shelfService(putAndList, expiring)), "unknown", "setup.Lifetime = ")

	forgetful := listing(func(s *shelf) []string { return s.names[s.old:] })
	mustEnd(t, runWithCrash(t, shelfService(putAndList, forgetful)), "lost creation", "it is no better 2h")
}

func TestRaceWithoutFaultsIsALoss(t *testing.T) {
	racy := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		before := slices.Clone(s.names)
		if r.Method == "PUT" {
			time.Sleep(500 * time.Millisecond)
			s.names = before
		}
		listing(allNames)(s, out, r)
	}
	mustEnd(t, mustRun(t, shelfService(putAndList, racy), runner.Config{Seed: 1, Plan: faults.Plan{}}), "lost creation")
}

func TestOwnFaultOfATestIsNoMistakeInItsSetup(t *testing.T) {
	r := runWorld(t, faults.Plan{}, func(w *sim.World) scenarios.Setup {
		w.Machine("notes", func() { serveNotes("never") })
		faults.Inject(w, w.Servers(), crashOf(1, 5*time.Second))
		return web.Service{
			Login: web.Request("POST", "http://notes/login", ""), Create: web.Request("POST", "http://notes/notes", "{name}"), List: listNotes,
		}.Setup(w)
	})
	mustEnd(t, r, "lost creation")
}

func TestLateIsNotLost(t *testing.T) {
	for lost, kind := range []string{"late", "lost creation"} {
		slowRecovery := listing(func(s *shelf) []string {
			if s.world.Now() < s.began+5*time.Minute {
				return s.names[s.old:]
			}
			return slices.Concat(s.names[:s.old-lost], s.names[s.old:])
		})
		s := shelfService(putAndList, slowRecovery)
		mustEnd(t, runWithCrash(t, s), []string{"holds", "lost creation"}[lost])
		r := runWithCrash(t, changed(s, func(setup *runner.Setup) { setup.Bound = 30 * time.Second }))
		mustEnd(t, r, kind)
		if strings.Contains(fmt.Sprint(r.Violations), "Setup.Bound") != (kind == "late") {
			t.Errorf("got %v", r.Violations)
		}
	}
}

func TestEachStaleConnectionOfAPoolMayFailARequest(t *testing.T) {
	stale := 0
	pooled := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		switch {
		case s.starts == 1:
			stale = 100
		case stale > 0:
			stale--
			out.WriteHeader(http.StatusBadGateway)
			return
		}
		listing(allNames)(s, out, r)
	}
	mustKeep(t, runWithCrash(t, shelfService(putAndList, pooled)), 5)
}

func TestOnlyAnAnswerWithAnErrorIsNoAcknowledgement(t *testing.T) {
	for _, test := range []struct{ usual, afterCrash, want string }{
		{`{"data": {"id": N}}`, `{"data": null, "errors": [{"message": "busy"}]}`, "holds"},
		{`{"ok": true}`, `{"ok": false}`, "holds"},
		{`{"result": N, "error": null}`, `{"error": {"code": -32000}}`, "holds"},
		{`{"ok": true, "errors": ["slow"]}`, `{"errors": ["busy"]}`, "holds"},
		{`{"id": N, "error": "of the thing"}`, `{"success": false}`, "holds"},
		{`{"ok": true}`, `{"ok": true, "errors": ["slow"]}`, "lost creation"},
		{`{"data": {"add": {"id": N}}}`, `{"data": {"add": {"id": N}}, "errors": [{"message": "slow"}]}`, "lost creation"},
		{`{"id": N, "errors": []}`, `{"id": N, "errors": []}`, "lost creation"},
		{`{"id": N, "error": "of the thing"}`, `{"id": N, "error": "of the thing"}`, "lost creation"},
		{`{"state": "saved"}`, `{"state": "queued"}`, "lost creation"},
		{"", "queued", "lost creation"},
		{`{"id": N}`, `{"id": N}`, "lost creation"},
		{`{"term": T}`, `{"term": T}`, "lost creation"},
	} {
		refused := func(s *shelf, out http.ResponseWriter, r *http.Request) {
			fill := strings.NewReplacer(" N", fmt.Sprint(" ", s.asked), " T", fmt.Sprint(" ", s.starts))
			switch {
			case r.Method == "GET":
				fmt.Fprint(out, s.names)
			case s.starts > 1 && s.world.Now() < 8*time.Second: // which includes the first attempts of the last trial
				fill.WriteString(out, test.afterCrash)
			default:
				s.add(r)
				fill.WriteString(out, test.usual)
			}
		}
		mustEnd(t, runWithCrash(t, shelfService(putAndList, refused)), test.want)
	}
}

func TestUnusualStatusIsAnAcknowledgement(t *testing.T) {
	degraded := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		if r.Method == "PUT" && s.starts > 1 && s.world.Now() < 6*time.Second {
			out.WriteHeader(http.StatusAccepted)
		} else {
			listing(allNames)(s, out, r)
		}
	}
	mustEnd(t, runWithCrash(t, shelfService(putAndList, degraded)), "lost creation")
}

// A deletion without an answer could hit any later thing, if IDs are used again. That is no reason not to wait for one.
func TestLastThingMayAppearSlowly(t *testing.T) {
	calls := putAndList
	calls.Delete, calls.Survives = web.Request("DELETE", "http://api/{name}", ""), "kill"
	indexed := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method == "PUT":
			time.AfterFunc(50*time.Millisecond, func() { s.add(r) })
			fmt.Fprint(out, s.asked)
		case r.Method == "GET":
			fmt.Fprint(out, s.names)
		case strings.HasPrefix(r.URL.Path, "/c"):
			out.WriteHeader(http.StatusGatewayTimeout)
		default:
			s.names = slices.DeleteFunc(s.names, func(name string) bool { return name == r.URL.Path[1:] })
		}
	}
	mustEnd(t, runWithCrash(t, shelfService(calls, indexed)), "holds")
}

func TestWantMustNotMatchAMissingThing(t *testing.T) {
	for _, read := range []string{"http://api/{name}", "http://api/{created.id}", "{location}"} {
		calls := web.Service{Create: putAndList.Create, Read: web.Request("GET", read, "")}
		handler := func(s *shelf, out http.ResponseWriter, r *http.Request) {
			if r.Method == "PUT" {
				s.names = append(s.names, r.URL.Path, fmt.Sprint("/", s.asked))
				out.Header().Set("Location", fmt.Sprint(s.asked))
				fmt.Fprintf(out, `{"id": %d}`, s.asked)
			} else {
				fmt.Fprint(out, "found: ", slices.Contains(s.names, r.URL.Path))
			}
		}
		calls.Want = "found"
		mustEnd(t, runWithCrash(t, shelfService(calls, handler)), "a service never gets ready", "set Service.Want")
		calls.Want = "found: true"
		mustKeep(t, runWithCrash(t, shelfService(calls, handler)), 15)
	}
}

func TestThingThatIsReadCanBeDeleted(t *testing.T) {
	calls := putAndList
	calls.Delete = web.Request("DELETE", "http://api/{name}", "")
	for _, test := range []struct {
		denies func(s *shelf, index int) bool
		want   string
	}{
		{func(s *shelf, index int) bool { return index < s.old }, "cannot be deleted"},
		{func(s *shelf, _ int) bool { return s.starts > 1 && s.world.Now() < 7*time.Second }, "holds"},
		{func(s *shelf, index int) bool { return s.names[index][0] == 'c' }, "holds"}, // also without faults
	} {
		handler := func(s *shelf, out http.ResponseWriter, r *http.Request) {
			index := slices.Index(s.names, r.URL.Path[1:])
			switch {
			case r.Method != "DELETE":
				listing(allNames)(s, out, r)
			case index < 0 || test.denies(s, index):
				http.NotFound(out, r)
			default:
				s.names[index] = "-"
			}
		}
		mustEnd(t, runWithCrash(t, shelfService(calls, handler)), test.want)
	}
}

func TestOnlyThingsFromBeforeACrashShowDurability(t *testing.T) {
	for at, want := range map[time.Duration]uint64{0: 0, 4999 * time.Millisecond: 20} {
		r := mustRun(t, shelfService(putAndList, listing(allNames)), runner.Config{Seed: 1, Plan: crashOf(1, at)})
		examined := r.Evidence()
		if examined.Count(evidence.Outlived("crash")) != want {
			t.Errorf("crash at %v: %s", at, examined.Summary())
		}
		countsThem := func(item evidence.Item) bool { return item.What == evidence.Kept && item.AfterRestart == want }
		if !slices.ContainsFunc(examined.Items, countsThem) {
			t.Errorf("crash at %v: %s, want %d things after a restart", at, examined.Summary(), want)
		}
	}
}

func TestHuntSaysWhatItHasNotShownOfDurability(t *testing.T) {
	stops := putAndList
	stops.Survives = "stop"
	for _, test := range []struct {
		scenario *runner.Scenario
		profile  string
		verdict  checkers.Verdict
		says     string
	}{
		{notesService("synced", web.Service{}), "crash", checkers.Holds, "[]"},
		{notesService("synced", web.Service{}), "network", checkers.Holds, "no thing was acknowledged before a crash"},
		{shelfService(putAndList, listing(allNames)), "crash", checkers.Holds, "that things are saved on a disk"},
		{shelfService(stops, listing(allNames)), "mix", checkers.Unknown, "World.MachineWith"},
	} {
		config := runner.Config{Parameters: map[string]string{"faults": test.profile}}
		report, err := explore.Hunt{Scenario: test.scenario, Config: config, Seeds: 4, Workers: 1}.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if report.Verdict() != test.verdict {
			t.Errorf("%s: got %s: %s", test.says, report.Verdict(), report.Reason())
		}
		contains(t, fmt.Sprint(report.Reason(), report.Facts().NotTested()), test.says)
	}
}
