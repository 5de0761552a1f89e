//go:build linux && slow

package outside

import (
	"fmt"
	"path/filepath"
	"regexp"
	"testing"
)

const savedFlawsTest = `package saved

import (
	"os"
	"testing"

	"seedbed.example/simtest"
	"saved/flaws"
)

func TestFlaw(t *testing.T) {
	for _, f := range flaws.All {
		switch {
		case f.Name != os.Getenv("FLAW"):
		case os.Getenv("FIXED") != "":
			simtest.Run(t, 1, f.Fixed)
		default:
			simtest.Run(t, 100_000, f.Flawed)
		}
	}
}
`

// timerChanges are edits of the protocols, as scripts of sed.
var timerChanges = []struct{ name, edit string }{
	{"shorter", `s/time\.Millisecond/900*time.Microsecond/g`},
	{"longer", `s/time\.Millisecond/1100*time.Microsecond/g`},
	{"uneven", `s/\b(50|100) ?\* ?time\.Millisecond/\1*900*time.Microsecond/g`}, // the short ones, such as heartbeats
}

// Of twenty saved rare failures, none passes after its timers change by 10%, and all do after the fix.
func TestRareFailuresAreFixedOnlyByTheirFix(t *testing.T) {
	dir := emptyDirectory(t)
	write(t, filepath.Join(dir, "saved_test.go"), savedFlawsTest)
	write(t, filepath.Join(dir, "go.mod"),
		"module saved\ngo 1.26\nrequire seedbed.example v0.0.0\nreplace seedbed.example => ../seedbed\n")
	const build = `rm -rf flaws; cp -r ../seedbed/examples/flaws .; cp ../seedbed/go.sum .
		find flaws -name '*.go' -exec sed -i -E -e 's,seedbed.example/examples,saved,' -e '%s' {} +
		go test -mod=mod -c -o %s .`
	run(t, dir, fmt.Sprintf(build, "", "unchanged"), 0)
	for _, c := range timerChanges {
		run(t, dir, fmt.Sprintf(build, c.edit, c.name), 0)
	}

	result := regexp.MustCompile(`still fails.*|passes: .*|can no longer be run.*`)
	for _, flaw := range []string{"kafka-kip101", "kafka-kip279", "epaxos-one-ballot", "raft-membership", "vr-state-transfer"} {
		for from := 5_000_000; from <= 8_000_000; from += 1_000_000 {
			t.Run(fmt.Sprint(flaw, "-", from), func(t *testing.T) {
				run(t, dir, fmt.Sprintf("rm -rf testdata; FLAW=%s SEEDBED_FROM=%d ./unchanged", flaw, from), 1, "Saved: ")
				run(t, dir, "mv testdata/seedbed/TestFlaw/*.json saved.json", 0)

				// Only the saved failure runs, and one that is found again is not shrunk.
				const replay = `rm -f testdata/seedbed/TestFlaw/*; cp saved.json testdata/seedbed/TestFlaw
					SEEDBED_INTERNAL_NO_SHRINKING=1 FLAW=%s %s -test.v -test.run=TestFlaw/saved.json || true`
				for _, c := range timerChanges {
					output := run(t, dir, fmt.Sprintf(replay, flaw, "./"+c.name), 0, "still fails")
					t.Logf("%s timers: %s", c.name, result.FindString(output))
				}
				output := run(t, dir, fmt.Sprintf(replay, flaw, "FIXED=1 ./unchanged"), 0, " passes: its run holds", "!FAIL")
				t.Logf("after the fix: %s", result.FindString(output))
				run(t, dir, fmt.Sprintf("FLAW=%s ./unchanged -test.run=TestFlaw/saved.json", flaw), 1, "still fails")
			})
		}
	}
}
