package explore_test

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/executor"
	"seedbed.example/internal/search/explore"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/sim"
)

// Parts of a hunt, made from its definition in any order, give the report of the whole hunt. Their failures can be repeated.
func TestPartsAddUpToTheWholeHunt(t *testing.T) {
	for _, strategy := range []string{"", "any"} {
		whole := explore.Hunt{
			Scenario: bundled.CRDT(), Config: runner.Config{Mistake: "crdt.countedTwice"}, Strategy: strategy, From: 1000, Seeds: 60, KeepGoing: true,
		}
		want := mustHunt(t, whole)
		if len(want.Failures) < 3 {
			t.Fatalf("%d failures", len(want.Failures))
		}
		definition := whole.Define()
		copied := throughJSON(t, &definition)
		parts := make(chan *explore.Part, 3)
		for _, from := range []uint64{1040, 1000, 1020} {
			part, err := explore.HuntOf(*copied, bundled.All())
			if err != nil {
				t.Fatal(err)
			}
			part.From, part.Seeds, part.KeepGoing = from, 20, true
			parts <- throughJSON(t, mustHunt(t, part).Part())
		}
		close(parts)
		got := whole.Collect(t.Context(), parts)
		type summary struct {
			Runs, Operations, Answered uint64
			Digest                     sim.Hash
			Failures                   []store.Failure
			Injected, Missed           map[string]int
			Situations                 []engine.Situation
		}
		summarize := func(r *explore.Report) summary {
			return summary{r.Runs, r.Operations, r.Answered, r.Digest, throughJSON(t, r.Part()).Failures, r.Injected, r.Missed, r.Situations}
		}
		if diff := cmp.Diff(summarize(want), summarize(got)); diff != "" {
			t.Errorf("strategy %q (-whole +parts):\n%s", strategy, diff)
		}
		last := got.Failures[len(got.Failures)-1]
		if again, err := executor.Repeat(t.Context(), whole.Scenario, last.Config()); err != nil ||
			again.Hash != last.Hash {
			t.Errorf("strategy %q: seed %d gives another run: %v", strategy, last.Seed, err)
		}
	}
}

func mustHunt(t *testing.T, h explore.Hunt) *explore.Report {
	t.Helper()
	report, err := h.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return report
}

func throughJSON[T any](t *testing.T, v *T) *T {
	t.Helper()
	text, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	copied := new(T)
	if err := json.Unmarshal(text, copied); err != nil {
		t.Fatal(err)
	}
	return copied
}

// A failure belongs to a finding of the same property whose faults it includes, unless that one is fixed.
func TestAddFinding(t *testing.T) {
	day := func(n int) store.Sighting {
		return store.Sighting{Hunt: fmt.Sprint(n), Time: time.Unix(int64(n)*86400, 0)}
	}
	finding := func(seed uint64, size, at int, families ...string) store.Finding {
		return store.Finding{Seeds: []uint64{seed}, Size: size, Repro: fmt.Sprint(seed), Families: families, First: day(at), Last: day(at)}
	}
	all := store.AddFinding(nil, finding(1, 9, 1, "disks", "links"))
	all = store.AddFinding(all, finding(2, 5, 1, "links"))           // needs less: it replaces the file
	all = store.AddFinding(all, finding(3, 7, 2, "clocks", "links")) // needs more
	all = store.AddFinding(all, finding(4, 7, 2, "machines"))
	all[0].Held = day(3)
	all = store.AddFinding(all, finding(5, 8, 4, "links", "machines")) // the first one is fixed, so this is the other
	all = store.AddFinding(all, finding(6, 8, 4, "links"))             // it is not
	var got []string
	for _, f := range all {
		got = append(got, fmt.Sprintf("%s: seeds %v, file of %s, needs %v", f.Status(), f.Seeds, f.Repro, f.Families))
	}
	want := []string{"back again: seeds [1 2 3 6], file of 6, needs [links]", "known: seeds [4 5], file of 4, needs [machines]"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

func TestUnknownRunWithoutAReasonDoesNotHold(t *testing.T) {
	hunt := explore.Hunt{Scenario: bundled.CRDT(), Seeds: 2}
	part := mustHunt(t, hunt).Part()
	part.Unknown = []uint64{1}
	parts := make(chan *explore.Part, 1)
	parts <- part
	close(parts)
	if got := hunt.Collect(t.Context(), parts).Reason(); got != "no reason was given" {
		t.Errorf("got the reason %q", got)
	}
}
