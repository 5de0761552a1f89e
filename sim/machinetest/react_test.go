//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"fmt"
	"net/http"
	"os"
	"sync"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// compactingLog returns a service that rewrites its log once. With the bug it removes the old one before it renames the
// new one, which takes no time, so no timed fault comes between the two.
func compactingLog(bug bool) *runner.Scenario {
	serve := func() {
		file, names := nameLog{}.open()
		var mu sync.Mutex
		panic(http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
			mu.Lock()
			defer mu.Unlock()
			if r.Method == "GET" {
				fmt.Fprint(out, names)
				return
			}
			if len(names) == 8 {
				file = compact(names, bug)
			}
			names = append(names, r.URL.Path[1:])
			appendNames(file, r.URL.Path[1:])
		})))
	}
	return runner.Unwrap(scenarios.New("compaction", func(w *sim.World) scenarios.Setup {
		w.Machine("notes", serve)
		return web.Service{Create: web.Request("PUT", "http://notes/{name}", ""), List: listNotes}.Setup(w)
	}))
}

func appendNames(file *os.File, names ...string) {
	for _, name := range names {
		_, err := file.WriteString(lineOfName(name))
		exitOn(err)
	}
	exitOn(file.Sync())
}

func compact(names []string, removesFirst bool) *os.File {
	file, err := os.Create("/log.new")
	exitOn(err)
	appendNames(file, names...)
	if removesFirst {
		exitOn(os.Remove("/log"))
	}
	exitOn(os.Rename("/log.new", "/log"))
	directory, err := os.Open("/")
	exitOn(err)
	exitOn(directory.Sync())
	return file
}

// reacting returns a run of the default search whose faults react.
func reacting(seed uint64) runner.Config {
	config := inStyle(0, seed)
	config.Overrides = append(config.Overrides,
		choice.Override{Key: choice.Key{Domain: "plan", Subject: "restarts"}},
		choice.Override{Key: choice.Key{Domain: "plan", Subject: "reacting"}, Value: 1},
	)
	return config
}

func TestReactionFindsABugAtARareLocation(t *testing.T) {
	s := compactingLog(true)
	for seed := range uint64(200) {
		r := mustRun(t, s, reacting(seed))
		if kindOf(r) == "lost creation" {
			contains(t, r.PlainPlan().String(), "in machinetest.compact")
			mustReplay(t, s, r)
			return
		}
	}
	t.Error("no run has failed")
}

func TestReactionsAreOrdinaryFaultsThatCorrectServicesSurvive(t *testing.T) {
	for _, s := range []*runner.Scenario{compactingLog(false), notesService("synced", web.Service{})} {
		for _, seed := range slow.Seeds(4, 150) {
			r := mustRun(t, s, reacting(seed))
			if r.Verdict != checkers.Holds {
				t.Errorf("%s, seed %d: %v %s", s.ID, seed, r.Violations, r.Reason)
			}
			plain := mustRun(t, s, runner.Config{Seed: seed, Plan: r.PlainPlan()})
			got, want := fmt.Sprint(life.Of(plain.World, 1).Endings(), plain.Answered), fmt.Sprint(life.Of(r.World, 1).Endings(), r.Answered)
			if got != want {
				t.Errorf("%s, seed %d: the plain plan has the endings and answers %s, want %s", s.ID, seed, got, want)
			}
		}
	}
}

func TestNoFaultAimsAtTheDiskOfAStockServer(t *testing.T) {
	s := runner.Unwrap(scenarios.New("stock", func(w *sim.World) scenarios.Setup {
		ability.Grant((*engine.World)(w), w.Machine("notes", nameLog{bug: "keeps a torn write"}.serve), ability.Stock)
		w.Machine("other", nameLog{}.serve)
		return web.Service{Create: web.Request("PUT", "http://notes/{name}", ""), List: listNotes}.Setup(w)
	}))
	for seed := range uint64(4) {
		for _, config := range []runner.Config{reacting(seed), inStyle(tornWritesStyle, seed)} {
			for _, e := range mustRun(t, s, config).PlainPlan() {
				if place, ok := e.Fault.(faults.Place); ok && place.Node == 1 {
					t.Errorf("seed %d has the fault %v", seed, e)
				}
			}
		}
	}
}
