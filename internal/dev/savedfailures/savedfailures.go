// Package savedfailures gives tests of reports a failure of each injected bug and of each published flaw.
package savedfailures

import (
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"seedbed.example/examples/flaws"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/scenarios"
)

// A Failure is a repro file of this repository.
type Failure struct {
	Name     string // of the bug or the flaw
	Path     string
	Repro    *store.Repro
	Scenario *runner.Scenario
}

// quick names failures that are cheap to explain, and that have all sorts of faults between them.
var quick = []string{
	"dynamo.sloppyQuorum", "lock.noFence", "outbox.publishBeforeCommit", "paxos.ownValueAfterPromise",
	"primarybackup.unaskedRead", "raft.ackBeforeFsync", "raft.leaseClock", "service.retryStorm",
	"transaction.decisionNotDurable", "mongodb-position-term", "redlock-late-write", "tikv-prewrite-retry",
}

// All returns more than 100 failures with the tag slow, and otherwise a dozen.
func All(t testing.TB) (all []Failure) {
	t.Helper()
	_, source, _, _ := runtime.Caller(0)
	root := filepath.Join(filepath.Dir(source), "../../..")
	for _, dir := range []string{"internal/search/explore/testdata/repros", "examples/flaws/testdata"} {
		paths, _ := filepath.Glob(filepath.Join(root, dir, "*"+store.ReproSuffix))
		for _, path := range paths {
			if slow.Enabled || slices.Contains(quick, nameOf(path)) {
				all = append(all, Open(t, path))
			}
		}
	}
	if len(all) < len(quick) || slow.Enabled && len(all) < 100 {
		t.Fatalf("there are only %d failures below %s", len(all), root)
	}
	return all
}

func nameOf(path string) string { return strings.TrimSuffix(filepath.Base(path), store.ReproSuffix) }

// Open returns the failure in one of those files.
func Open(t testing.TB, path string) Failure {
	t.Helper()
	name := nameOf(path)
	repro, err := store.OpenRepro(path)
	if err != nil {
		t.Fatal(err)
	}
	failure := Failure{Name: name, Path: path, Repro: repro}
	flaw := slices.IndexFunc(flaws.All, func(f flaws.Flaw) bool { return f.Name == name })
	if flaw >= 0 {
		failure.Scenario = runner.Unwrap(scenarios.New(repro.Scenario, flaws.All[flaw].Flawed))
		return failure
	}
	failure.Scenario, err = bundled.Find(repro.Scenario)
	if err != nil {
		t.Fatal(err)
	}
	return failure
}
