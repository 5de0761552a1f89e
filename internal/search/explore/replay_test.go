package explore_test

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/search/explore"
	"seedbed.example/scenarios/builtin"
)

func TestOnlyAFailureThatIsGoneIsFixed(t *testing.T) {
	for name, c := range map[string]struct {
		edit    func(r *explore.Repro)
		verdict checkers.Verdict
		fixed   bool
	}{
		"still fails":   {func(*explore.Repro) {}, checkers.Violated, false},
		"holds now":     {func(r *explore.Repro) { r.Mistake = "" }, checkers.Holds, true},
		"never failed":  {func(r *explore.Repro) { r.Mistake, r.Violation = "", nil }, checkers.Holds, false},
		"not triggered": {func(r *explore.Repro) { r.Plan, r.Overrides = nil, nil }, checkers.Unknown, false},
		"fails otherwise": {
			func(r *explore.Repro) { r.Violation.Checker = "sessions" }, checkers.Violated, false,
		},
	} {
		repro := readRepro(t, mistakesDir+"/raft.staleLeaderRead.repro.json")
		c.edit(repro)
		replay, err := repro.Replay(t.Context(), builtin.Raft(), false)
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
	repro.Mistake, repro.Versions = "", explore.Versions{Go: "go1.0", Modules: "example.com/log@v1.0.0"}
	replay, err := repro.Replay(t.Context(), builtin.Raft(), false)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := replay.Conclusion(), "fixed: its faults occurred, and the run holds"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
