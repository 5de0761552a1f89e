package flaws

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/simtest"
)

var flawed = flag.Bool("flawed", false, "TestSearch tests the protocols without their fixes, and should fail")

// sameFix has the flaws whose fixed world is that of an earlier one.
var sameFix = []string{
	"tendermint-never-unlock", "kube-delete-by-name", "snaplog-torn-tail", "snaplog-unsynced-rename",
	"hotstuff-restart-round", "zookeeper-cache-hole", "etcd-reused-context",
}

func TestSearch(t *testing.T) {
	for _, flaw := range All {
		if !*flawed && slices.Contains(sameFix, flaw.Name) {
			continue
		}
		t.Run(flaw.Name, func(t *testing.T) {
			if *flawed {
				simtest.Run(t, 100_000, flaw.Flawed)
			} else {
				simtest.Run(t, 20, flaw.Fixed)
			}
		})
	}
}

// A stored run has its faults written out, so it shows that the flaw is there, however the search changes.
func TestStoredRunFailsOnlyWithTheFlaw(t *testing.T) {
	for _, flaw := range All {
		t.Run(flaw.Name, func(t *testing.T) {
			stored := readRun(t, flaw.Name)

			result := replay(t, flaw.Flawed, stored.Config)
			if len(result.Violations) == 0 || result.Violations[0].Checker != stored.Violation.Checker {
				t.Errorf("with the flaw: got %v, want %q", result.Violations, stored.Violation.Message)
			}

			result = replay(t, flaw.Fixed, stored.Config)
			if result.Verdict != checkers.Holds {
				t.Errorf("with the fix: got %v: %s%v", result.Verdict, result.Reason, result.Violations)
			}
		})
	}
}

// A storedRun is the part of a repro file that the test needs.
type storedRun struct {
	scenarios.Config
	Violation struct{ Checker, Message string }
}

func readRun(t *testing.T, name string) (run storedRun) {
	t.Helper()
	path := filepath.Join("testdata", name+".repro.json")
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v: README.md says how to make it", err)
	}
	if err := json.Unmarshal(text, &run); err != nil {
		t.Fatalf("%s: %v", path, err)
	}
	return run
}

func replay(t *testing.T, world simtest.World, config scenarios.Config) *scenarios.Result {
	t.Helper()
	result, err := scenarios.New(t.Name(), world).Run(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	return result
}
