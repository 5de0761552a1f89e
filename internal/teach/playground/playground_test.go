package playground_test

import (
	"encoding/json"
	"strings"
	"testing"

	"seedbed.example/internal/teach/playground"
	"seedbed.example/scenarios/builtin"
)

type answer struct {
	Error     string
	Scenarios []struct{ ID string }
	Run       *playground.Experiment
	Page      *struct{ Title string }
	Failed    bool
	Next      uint64
}

func ask(t *testing.T, request any) (a answer) {
	t.Helper()
	text, err := json.Marshal(request)
	if err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal(playground.Answer(t.Context(), builtin.All(), text), &a); err != nil {
		t.Fatal(err)
	}
	return a
}

func TestPlaygroundFindsShrinksAndRuns(t *testing.T) {
	if a := ask(t, map[string]any{"list": true}); len(a.Scenarios) != len(builtin.All()) {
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

// The address of the page can have anything.
func FuzzAnswer(f *testing.F) {
	f.Add(`{"run": {"scenario": "nothing"}}`)
	f.Add(`{"run": {"scenario": "lock", "parameters": {"operations": "0"}}}`)
	f.Add(`{"run": {"scenario": "lock", "plan": [{"at": "1s", "fault": "crash", "nodes": [99]}]}}`)
	f.Add(`{}`)
	f.Add(`[`)
	f.Fuzz(func(t *testing.T, request string) {
		var a answer
		if err := json.Unmarshal(playground.Answer(t.Context(), builtin.All()[6:7], []byte(request)), &a); err != nil {
			t.Fatal(err)
		}
		if a.Error == "" && a.Page == nil && a.Scenarios == nil && a.Next == 0 && !a.Failed {
			t.Errorf("%s is answered with nothing", request)
		}
	})
}
