//go:build linux && (amd64 || arm64) && slow

package machinetest

import (
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
)

func TestDefaultSearchFindsWhatTimedFaultsMiss(t *testing.T) {
	const runs = 400
	for name, s := range map[string]*runner.Scenario{
		"rare location":            compactingLog(true),
		"gives up":                 dependent{pause: givesUp}.scenario(),
		"short write":              nameLog{bug: "keeps a short write"}.scenario(),
		"short write, short names": nameLog{bug: "keeps a short write", refuses: 64}.scenario(),
		"torn write":               nameLog{bug: "keeps a torn write"}.scenario(),
		"failed read":              nameLog{bug: "ignores a failed read"}.scenario(),
	} {
		var failures [2]int // of the profiles "mix" and "swarm"
		for i := range failures {
			for seed := range uint64(runs) {
				r := mustRun(t, s, runner.Config{Seed: seed, Mixed: i == 0})
				if r.Verdict == checkers.Violated {
					failures[i]++
				}
			}
		}
		t.Logf("%s: %d of %d runs fail, and %d with timed faults", name, failures[0], runs, failures[1])
		if failures[0] <= 3*failures[1] {
			t.Errorf("%s: want more than three times as many failures", name)
		}
	}
}
