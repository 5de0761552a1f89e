//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
)

// notesService returns a test of notes. Promise has the fields that are not calls, and may have others.
func notesService(saving string, promise web.Service) *runner.Scenario {
	return runner.Unwrap(scenarios.New("notes", func(w *sim.World) scenarios.Setup {
		w.MachineWith("notes", func() { serveNotes(saving) }, sim.Command{})
		s := promise
		s.Login = web.Request("POST", "http://notes/login", "")
		s.Create = web.Request("POST", "http://notes/notes", "{name}")
		s.Delete = web.Request("DELETE", "http://notes/notes/{created.id}", "")
		if s.List == nil && s.Read == nil {
			s.Read = web.Request("GET", "http://notes/notes/{created.id}", "")
		}
		return s.Setup(w)
	}))
}

var listNotes = web.Request("GET", "http://notes/notes", "")

func mustRun(t *testing.T, s *runner.Scenario, config runner.Config) *runner.Result {
	t.Helper()
	r, err := s.Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func kindOf(r *runner.Result) string {
	if len(r.Violations) == 0 {
		return string(r.Verdict)
	}
	return r.Violations[0].Kind
}

func TestServiceIsHeldToItsPromise(t *testing.T) {
	const (
		crash     = `{"at":"4.99s","for":"1ms","fault":"crash","nodes":[1]}`
		kill      = `{"at":"4.99s","for":"1ms","fault":"kill","nodes":[1]}`
		stop      = `{"at":"4.99s","for":"1ms","fault":"stop","node":1,"grace":"1s"}`
		lateCrash = `{"at":"14.99s","for":"1ms","fault":"crash","nodes":[1]}`
		answered  = `{"at":"2.5s","fault":"place","node":1,"operation":"answer","times":1,"after":true,"then":"kill","lasts":"1ms"}`
	)
	for _, test := range []struct {
		saving  string
		promise web.Service
		plan    string
		want    string
	}{
		{"synced", web.Service{}, crash, "holds"},
		{"synced", web.Service{List: listNotes}, crash, "holds"},
		{"synced", web.Service{}, answered, "holds"},
		{"late", web.Service{}, crash, "holds"},
		{"late", web.Service{}, answered, "lost"},
		{"late", web.Service{}, strings.Replace(answered, "kill", "crash", 1), "lost"},
		{"late", web.Service{}, strings.Replace(answered, "kill", "stop", 1), "holds"},
		{"unsynced", web.Service{}, crash, "lost creation"},
		{"unsynced", web.Service{List: listNotes}, crash, "lost creation"},
		{"unsynced", web.Service{Survives: "kill"}, crash, "holds"},
		{"unsynced", web.Service{Survives: "kill"}, kill, "holds"},
		{"at exit", web.Service{Survives: "kill"}, kill, "lost creation"},
		{"at exit", web.Service{Survives: "stop"}, kill, "holds"},
		{"at exit", web.Service{Survives: "stop"}, stop, "holds"},
		{"never", web.Service{Survives: "stop"}, stop, "lost creation"},
		{"periodic", web.Service{SavesWithin: 2 * time.Second}, answered, "holds"},
		{"at exit", web.Service{SavesWithin: 2 * time.Second}, lateCrash, "lost creation"},
	} {
		r := mustRun(t, notesService(test.saving, test.promise), runner.Config{Seed: 1, Plan: readPlan(t, test.plan)})
		if !strings.HasPrefix(kindOf(r), test.want) || len(r.NotInjected()) > 0 {
			t.Errorf("%s, survives %q, %v: got %s %v, want %s", test.saving, test.promise.Survives, r.Plan, r.Verdict, r.Violations, test.want)
		}
	}
}

func TestServiceThatExitsByItselfHasNoExcuse(t *testing.T) {
	calls := putAndList
	calls.Survives = "stop"
	givesUp := func(s *shelf, out http.ResponseWriter, r *http.Request) {
		if s.starts == 1 && watch.Examined((*engine.World)(s.world)).HadFault() {
			s.names = nil
			os.Exit(1)
		}
		listing(allNames)(s, out, r)
	}
	plan := readPlan(t, `{"at":"2.5s","for":"10ms","fault":"pause","node":1}`)
	mustEnd(t, mustRun(t, shelfService(calls, givesUp), runner.Config{Seed: 1, Plan: plan}), "lost creation")
}

func TestServiceCountsWhatItChecksAndExcuses(t *testing.T) {
	plan := readPlan(t, `{"at":"2.5s","for":"1ms","fault":"kill","nodes":[1]}`)
	var all evidence.Evidence
	for seed := range uint64(4) {
		r := mustRun(t, notesService("at exit", web.Service{Survives: "stop"}), runner.Config{Seed: seed, Plan: plan})
		all.Add(new(r.Evidence()))
	}
	for _, what := range []string{evidence.Kept, evidence.Gone, evidence.ExcusedChanges} {
		if all.Count(what) == 0 {
			t.Errorf("0 %s: %s", what, all.Summary())
		}
	}
}

func TestCorrectServicesHold(t *testing.T) {
	for saving, promise := range map[string]web.Service{
		"synced": {}, "unsynced": {Survives: "kill", List: listNotes}, "at exit": {Survives: "stop"},
		"periodic": {SavesWithin: 2 * time.Second},
	} {
		for _, seed := range slow.Seeds(6, 1000) {
			r := mustRun(t, notesService(saving, promise), runner.Config{Seed: seed, Mixed: true})
			if r.Verdict != checkers.Holds {
				t.Errorf("%s, seed %d: %v %s", saving, seed, r.Violations, r.Reason)
			}
		}
	}
}

func TestPromiseLimitsTheFaults(t *testing.T) {
	for survives, want := range map[string][]string{"crash": {"crash", "kill", "stop"}, "kill": {"kill", "stop"}, "stop": {"stop"}} {
		s := notesService("synced", web.Service{Survives: survives})
		var got []string
		least := uint64(slow.Or(12, 200))
		for seed := uint64(0); seed < least || seed < 200 && len(got) < len(want); seed++ {
			for _, e := range life.Of(mustRun(t, s, runner.Config{Seed: seed, Mixed: true}).World, 1).Endings() {
				if e.How != "exit" && !slices.Contains(got, e.How) {
					got = append(got, e.How)
				}
			}
		}
		slices.Sort(got)
		if !slices.Equal(got, want) {
			t.Errorf("survives %s: got %v, want %v", survives, got, want)
		}
	}
}

func TestMistakeInACallShowsBeforeAnyFault(t *testing.T) {
	for want, promise := range map[string]web.Service{
		"first1item was created, but read first1item: GET /note/1: 404": {Read: web.Request("GET", "http://notes/note/{created.id}", "")},
		"returns `first1item`, without `paid`":                          {Want: "paid"},
		"{created.key}: the answer `{\"id\": 1}` has no such":           {Read: web.Request("GET", "http://notes/notes/{created.key}", "")},
	} {
		r := mustRun(t, notesService("synced", promise), runner.Config{Seed: 1})
		contains(t, fmt.Sprint(r.Violations, r.Reason), want)
	}
}

func TestServiceMustServeAgain(t *testing.T) {
	s := runner.Unwrap(scenarios.New("read-only", func(w *sim.World) scenarios.Setup {
		var texts []string
		id := sim.NodeID(1)
		w.Machine("notes", func() {
			panic(http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
				switch {
				case r.Method == "GET":
					fmt.Fprint(out, texts)
				case len(w.Endings(id)) > 0:
					http.Error(out, "read-only", http.StatusServiceUnavailable)
				default:
					texts = append(texts, r.URL.Path)
				}
			})))
		})
		return web.Service{Create: web.Request("PUT", "http://notes/{name}", ""), List: listNotes}.Setup(w)
	}))
	plan := faults.Plan{{At: 3 * time.Second, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{1}}}}
	r := mustRun(t, s, runner.Config{Seed: 1, Plan: plan})
	contains(t, fmt.Sprint(r.Violations), "does not serve again after the faults, for 30s", "503 Service Unavailable `read-only`")
}

// A service that acknowledges new things and drops them is not one that is down.
func TestLossAfterTheFaultsIsALoss(t *testing.T) {
	s := runner.Unwrap(scenarios.New("forgetful", func(w *sim.World) scenarios.Setup {
		var texts []string
		w.Machine("notes", func() {
			panic(http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
				if r.Method == "GET" {
					fmt.Fprint(out, texts)
				} else if !strings.HasPrefix(r.URL.Path, "/last") || len(w.Endings(1)) == 0 {
					texts = append(texts, r.URL.Path)
				}
			})))
		})
		return web.Service{Create: web.Request("PUT", "http://notes/{name}", ""), List: listNotes}.Setup(w)
	}))
	r := mustRun(t, s, runner.Config{Seed: 1, Plan: crashOf(1, 0)})
	contains(t, fmt.Sprint(r.Violations), "lost creation", "the creation of last1item was acknowledged")
}
