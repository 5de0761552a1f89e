//go:build linux && slow

package outside

import (
	"fmt"
	"slices"
	"testing"
)

// TestNoFailureIsLost crosses the ways in which a world can fail with the places where it does, and with the ways to run it.
func TestNoFailureIsLost(t *testing.T) {
	dir := emptyDirectory(t)
	run(t, dir, `cp -r ../seedbed/internal/dev/outside/testdata/failures/. .
		go mod init example.com/failures
		go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed -tool seedbed.example/cmd/simtest \
			-replace seedbed.example/fleet=../seedbed/fleet -require github.com/stretchr/testify@v1.11.1
		go mod tidy
		CGO_ENABLED=0 go tool simtest -c -o failures.test .`, 0)

	const (
		message = "the answer is wrong"
		seed5   = "(Run again|From seed): .*SEEDBED_SEED=5 "
	)
	ways := []string{"Error", "Fatal", "assert", "require", "panic", "Always", "Cleanup", "Skip", "none"}
	runners := []struct {
		name, variables, flags string
		says                   string   // after a failure, besides its message
		only                   []string // the ways to fail, if not all
	}{
		{name: "one worker", variables: "GOMAXPROCS=1", flags: "-test.run=TestRun", says: seed5},
		{name: "several workers", flags: "-test.run=TestRun", says: seed5},
		{name: "verbose", flags: "-test.v -test.run='TestRun|TestNext'", says: "(?s)" + seed5 + ".*PASS: TestNext"},
		{name: "one seed", variables: "SEEDBED_SEED=5", flags: "-test.run=TestRun", says: seed5},
		{name: "its subtest", variables: "SEEDBED_FROM=100", flags: "-test.run='^TestRun$/^seed=5$'", says: "FAIL: TestRun/seed=5"},
		{name: "other subtests", flags: "-test.run=TestRun/other", says: seed5},
		{name: "skipped subtest", flags: "-test.run=TestRun -test.skip=TestRun/seed=5", says: seed5},
		{name: "keep going", variables: "SEEDBED_KEEP_GOING=1", flags: "-test.run=TestRun -test.failfast", says: seed5},
		{
			name: "time limit", variables: "SEEDBED_KEEP_GOING=1 SEEDBED_FROM=5 SEEDBED_FOR=1ms",
			flags: "-test.run=TestRun", says: "SEEDBED_SEED=5 ",
		},
		{
			name: "deadline", variables: "SEEDBED_KEEP_GOING=1 SEEDBED_FROM=5 SEEDBED_SEEDS=1000000000",
			flags: "-test.run=TestRun -test.timeout=10s", says: seed5, only: []string{"Error", "Always"},
		},
		{name: "enclosing test", flags: "-test.run=TestEnclosing", only: []string{"Error", "require", "none"}},
		{name: "fleet", variables: "SEEDBED_FLEET=embedded://127.0.0.1:0", flags: "-test.run=TestRun", says: seed5},
		{name: "rapid", flags: "-test.run=TestRapid -rapid.seed=1 -rapid.checks=3 -rapid.shrinktime=0s"},
		{name: "fuzz seeds", flags: "-test.run=FuzzWorld"},
		{name: "fuzz input", flags: "-test.run=FuzzWorld/seed#1"},
		{
			name: "fuzzing", only: []string{"Error", "require", "Always", "none"},
			flags: "-test.run=FuzzWorld/none -test.fuzz=FuzzWorld -test.fuzztime=8x -test.fuzzcachedir=inputs -test.parallel=1",
		},
	}
	for _, place := range []string{"node", "machine", "client", "program"} {
		for _, r := range runners {
			for _, way := range ways {
				if r.only != nil && !slices.Contains(r.only, way) {
					continue
				}
				t.Run(place+"/"+r.name+"/"+way, func(t *testing.T) {
					script := fmt.Sprintf("rm -rf testdata summary.md; SEEDBED_SUMMARY=summary.md GOMAXPROCS=3 %s "+
						"./failures.test -test.timeout=5m %s -way=%s -place=%s", r.variables, r.flags, way, place)
					switch way {
					case "none":
						run(t, dir, script, 0, "!"+message)
					case "Skip":
						run(t, dir, script+" -test.v", 0, "--- SKIP", message)
					case "Cleanup": // which belongs to no seed
						run(t, dir, script, 1, message)
					default:
						run(t, dir, script, 1, message, r.says)
						// Only the enclosing test may have failed, which has no section of its own.
						run(t, dir, "cat summary.md", 0, `fails|unknown|TestEnclosing`)
					}
				})
			}
		}
	}
}
