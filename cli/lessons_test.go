package cli

import (
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
)

// firstFailures has the first seed that fails in the default search, for mistakes that take many runs to find.
var firstFailures = map[string]uint64{
	"raft.commitOldTerm": 274, "raft.leaseClock": 1094, "paxos.acceptKeepsPromise": 8489,
}

// failsWithStoredSeed reports whether a hunt for a mistake fails with the seed of its stored run, and would get that
// far. That saves the runs before it.
func failsWithStoredSeed(t *testing.T, args []string) bool {
	mistake := args[slices.Index(args, "--mistake")+1]
	repro, err := store.OpenRepro(filepath.Join(storedRepros, mistake+".repro.json"))
	if err != nil {
		t.Fatal(err)
	}
	if seed, ok := firstFailures[mistake]; ok {
		repro.Seed = seed
	}
	args = append(slices.Clone(args), "--from", strconv.FormatUint(repro.Seed, 10), "--seeds", "1")
	if repro.Seed >= defaultSeeds {
		return false
	}
	return execute(t.Context(), bundled.All(), args, io.Discard, io.Discard) == exitViolated
}
