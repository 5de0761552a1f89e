package explore_test

import (
	"strings"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/replayer"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
)

func TestOnlyAFailureThatIsGoneIsFixed(t *testing.T) {
	for name, c := range map[string]struct {
		edit    func(r *store.Repro)
		verdict checkers.Verdict
		fixed   bool
	}{
		"still fails":   {func(*store.Repro) {}, checkers.Violated, false},
		"holds now":     {func(r *store.Repro) { r.Mistake = "" }, checkers.Holds, true},
		"never failed":  {func(r *store.Repro) { r.Mistake, r.Violation = "", nil }, checkers.Holds, false},
		"not triggered": {func(r *store.Repro) { r.Plan, r.Overrides = nil, nil }, checkers.Unknown, false},
		"fails otherwise": {
			func(r *store.Repro) { r.Violation.Checker = "sessions" }, checkers.Violated, false,
		},
	} {
		repro := readRepro(t, mistakesDir+"/raft.staleLeaderRead.repro.json")
		c.edit(repro)
		replay, err := replayer.Exact(t.Context(), repro, bundled.Raft(), false)
		if err != nil {
			t.Fatal(err)
		}
		if replay.Result.Verdict != c.verdict || replay.Fixed() != c.fixed {
			t.Errorf("%s: %s, fixed: %v; want %s and %v",
				name, replay.Result.Verdict, replay.Fixed(), c.verdict, c.fixed)
		}
	}
}

// Nodes and processes run the same with every version of Go and of modules.
func TestVersionsDoNotMatterWithoutMachines(t *testing.T) {
	repro := readRepro(t, mistakesDir+"/raft.staleLeaderRead.repro.json")
	repro.Version = store.ReproVersion
	repro.Mistake, repro.Versions = "", store.Versions{Go: "go1.0", Modules: "example.com/log@v1.0.0"}
	replay, err := replayer.Exact(t.Context(), repro, bundled.Raft(), false)
	if err != nil {
		t.Fatal(err)
	}
	const want = "passes: its run holds, and no other was tried"
	if got := replay.Conclusion(); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestPassingReplaySaysThatItsFileIsOlder(t *testing.T) {
	repro := readRepro(t, mistakesDir+"/raft.staleLeaderRead.repro.json")
	repro.Version, repro.Mistake = 4, ""
	replay, err := replayer.Exact(t.Context(), repro, bundled.Raft(), false)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(replay.Conclusion(), "saved by an older release") {
		t.Errorf("got %q", replay.Conclusion())
	}
}
