package playground_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/internal/teach/playground"
)

type answer struct {
	Error     string
	Scenarios []struct{ ID string }
	Run       *playground.Experiment
	Page      *struct{ Title string }
	File      string
	Figure    *struct{ Done, Runs int }
	Failed    bool
	Next      uint64
}

func ask(t *testing.T, request any) (a answer) {
	t.Helper()
	text, err := json.Marshal(request)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(playground.Answer(t.Context(), bundled.All(), text, nil), &a); err != nil {
		t.Fatal(err)
	}
	return a
}

func TestPlaygroundFindsShrinksAndRuns(t *testing.T) {
	if a := ask(t, map[string]any{"list": true}); len(a.Scenarios) != len(bundled.All()) {
		t.Errorf("%d scenarios are listed", len(a.Scenarios))
	}
	next := playground.Experiment{Scenario: "lock", Mistake: "lock.noFence", Drawn: true}
	found := ask(t, map[string]any{"hunt": next})
	for ; !found.Failed; found = ask(t, map[string]any{"hunt": next}) {
		if found.Error != "" || found.Next <= next.Seed {
			t.Fatalf("from seed %d: %+v", next.Seed, found)
		}
		next.Seed = found.Next
	}
	smaller := ask(t, map[string]any{"shrink": found.Run})
	if smaller.Run == nil || len(smaller.Run.Plan) > len(found.Run.Plan) {
		t.Fatalf("%+v is shrunk to %+v", found.Run, smaller)
	}
	again := ask(t, map[string]any{"run": smaller.Run})
	if !again.Failed || !strings.HasSuffix(again.Page.Title, ": violated") {
		t.Errorf("the smallest run: %+v", again)
	}
	smaller.Run.Mistake = ""
	if correct := ask(t, map[string]any{"run": smaller.Run}); correct.Failed || correct.Error != "" {
		t.Errorf("without the mistake: %+v", correct)
	}
}

func TestComparisonsReportTheirProgress(t *testing.T) {
	var done []int
	note := func(text []byte) {
		var a answer
		if err := json.Unmarshal(text, &a); err != nil || a.Figure == nil {
			t.Fatalf("%s: %v", text, err)
		}
		done = append(done, a.Figure.Done)
	}
	note(playground.Answer(t.Context(), nil, []byte(`{"compare": {"id": "migration", "settings": {"rows": 100}}}`),
		note))
	if !slices.Equal(done, []int{0, 1, 2}) {
		t.Errorf("the answers have %v runs, want 0, 1 and 2", done)
	}
}

func TestFilesHaveTheRun(t *testing.T) {
	start := ask(t, map[string]any{"start": map[string]string{"scenario": "lsm"}}).Run
	start.Actions = []playground.Action{{At: 100e6, Do: "crash", Node: 1}}
	if a := ask(t, map[string]any{"page": start}); !strings.Contains(a.File, "ackBeforeSync, seed 1: violated") {
		t.Errorf("the page is %.200q, with the error %q", a.File, a.Error)
	}
	if a := ask(t, map[string]any{"repro": start}); !strings.Contains(a.Error, "share the address") {
		t.Errorf("a repro file of a run with a script: %+v", a)
	}
	drawn := playground.Experiment{Scenario: "lock", Seed: 4, Drawn: true}
	file := filepath.Join(t.TempDir(), "lock.repro.json")
	if err := os.WriteFile(file, []byte(ask(t, map[string]any{"repro": drawn}).File), 0o666); err != nil {
		t.Fatal(err)
	}
	repro, err := store.OpenRepro(file)
	if err != nil {
		t.Fatal(err)
	}
	if r, err := bundled.Lock().Run(t.Context(), repro.Config()); err != nil || r.Hash != repro.TraceHash {
		t.Errorf("the repro file gives another run, or the error %v", err)
	}
}

// The address of the page can have anything.
func FuzzAnswer(f *testing.F) {
	f.Add(`{"run": {"scenario": "nothing"}}`)
	f.Add(`{"run": {"scenario": "lock", "parameters": {"operations": "0"}}}`)
	f.Add(`{"run": {"scenario": "lock", "plan": [{"at": "1s", "fault": "crash", "nodes": [99]}]}}`)
	f.Add(`{"run": {"scenario": "partition", "script": {}, "actions": [{"do": "drop", "node": 99, "peer": 99}]}}`)
	f.Add(`{"run": {"scenario": "partition", "actions": [{"at": "1s", "do": "heal", "node": 99, "peer": 1}]}}`)
	f.Add(`{"start": {"scenario": "partition", "variant": "nothing"}}`)
	f.Add(`{}`)
	f.Add(`[`)
	f.Fuzz(func(t *testing.T, request string) {
		var a answer
		if err := json.Unmarshal(playground.Answer(t.Context(), bundled.All()[6:7], []byte(request), nil),
			&a); err != nil {
			t.Fatal(err)
		}
		if a.Error == "" && a.Page == nil && a.Run == nil && a.File == "" && a.Figure == nil &&
			a.Scenarios == nil && a.Next == 0 && !a.Failed {
			t.Errorf("%s is answered with nothing", request)
		}
	})
}
