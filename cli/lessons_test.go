package cli

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/pipeline/store"
	"seedbed.example/scenarios/builtin"
)

// TestLessons runs the commands in docs/course/lessons.md: hunts for mistakes find them, and
// all other commands find no violation.
func TestLessons(t *testing.T) {
	text, err := os.ReadFile("../docs/course/lessons.md")
	if err != nil {
		t.Fatal(err)
	}
	commands := regexp.MustCompile("`seedbed ([^`]+)`").FindAllStringSubmatch(string(text), -1)
	if len(commands) < 10 {
		t.Fatalf("%d commands, want at least 10", len(commands))
	}
	for _, command := range commands {
		t.Run(command[1], func(t *testing.T) {
			args, want := strings.Fields(command[1]), 0
			switch {
			case strings.Contains(command[1], "--mistake"):
				args, want = append(args, "--shrink=false", "--repros", t.TempDir()), 1
				if !slow.Enabled && failsWithStoredSeed(t, args) {
					return
				}
			case args[0] == "compare" && !slow.Enabled: // their own package runs them
				if c, rest, err := (&app{}).rootCommand().Find(args); err != nil || len(rest) > 0 || !c.Runnable() {
					t.Errorf("there is no such comparison: %v", err)
				}
				return
			case args[0] == "hunt":
				args = append(args, "--seeds", slow.Or("20", "200")) // the last value of a flag is used
			}
			var out bytes.Buffer
			if code := execute(context.Background(), builtin.All(), args, &out, &out); code != want {
				t.Errorf("exit code %d, want %d:\n%s", code, want, &out)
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
	return repro.Seed < defaultSeeds && execute(t.Context(), builtin.All(), args, io.Discard, io.Discard) == exitViolated
}
