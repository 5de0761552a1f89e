package cli

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/search/store"
	"seedbed.example/internal/teach/bundled"
)

// The page of claims says that a hunt finds each mistake that it names. The commands of the course are run by
// internal/dev/outside.
func TestMistakesOfTheClaimsAreFound(t *testing.T) {
	text, err := os.ReadFile("../docs/course/lessons.md")
	if err != nil {
		t.Fatal(err)
	}
	mistakes := regexp.MustCompile("`(([a-z]+)\\.[a-z]+[A-Z]\\w*)`").FindAllStringSubmatch(string(text), -1)
	if len(mistakes) < 30 {
		t.Fatalf("%d mistakes, want at least 30", len(mistakes))
	}
	for _, match := range mistakes {
		mistake, scenario := match[1], match[2]
		t.Run(mistake, func(t *testing.T) {
			args := []string{"hunt", scenario, "--mistake", mistake, "--shrink=false", "--repros", t.TempDir()}
			if !slow.Enabled && failsWithStoredSeed(t, args) {
				return
			}
			var out bytes.Buffer
			code := execute(t.Context(), bundled.All(), args, &out, &out)
			if code != exitViolated {
				t.Errorf("exit code %d, want %d:\n%s", code, exitViolated, &out)
			}
		})
	}
}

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
