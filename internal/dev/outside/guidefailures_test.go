//go:build linux && slow

package outside

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestGuideToFailures(t *testing.T) {
	p := readPage(t, "docs/guides/failures.md")
	only(t, p.code(), 0)
	dir := registerModule(t)
	useNetworkFaults(t, dir)

	report := p.run(t, dir, "go test", 1)
	for _, block := range []string{"linearizability: ", "How it happened:", "Run again:"} {
		p.shows(t, block, report)
	}
	p.take(t, "SEEDBED_SEED=* go test *") // TestGuideToProtocols runs the same line
	step, value := duplicateWrite(t, report)
	literal := regexp.QuoteMeta(value)
	p.run(t, dir, "go test", 1, "still fails", "No new seeds were run")
	p.run(t, dir, "seedbed replay *", 1, "still fails")
	p.shows(t, "SEEDBED_GREP=", "SEEDBED_GREP="+value+" go test") // the guide follows the value of the report
	p.run(t, dir, "SEEDBED_GREP=* go test", 1, `"`+literal+`" is in \d+ steps`)
	p.run(t, dir, "go test -artifacts", 1, `Page: .*/_artifacts/.*\.html`)
	p.run(t, dir, "SEEDBED_TRACE=* go test", 1)
	run(t, dir, "cat trace.txt", 0, "(?i)sync")
	p.run(t, dir, "SEEDBED_DISKS=* go test", 1)
	run(t, dir, "cat disks/server/end/value", 0, "^"+literal+"$")
	p.run(t, dir, "SEEDBED_IGNORE=* go test", 0, `seeds that fail as SEEDBED_IGNORE says: \d`)

	p.run(t, dir, "SEEDBED_REPLAY=* go test *", 1, "It is the run that was saved")
	p.take(t, "SEEDBED_WRITE_TEST=*") // TestGuideToScripts runs it
	p.take(t, "seedbed serve *")      // the tests in a browser run it

	// Delve stops where the server gets a write of the report for the second time.
	run(t, dir, installDelve, 0)
	debug := lineOf(t, report, "Debug")
	atDuplicate := regexp.MustCompile(`DEBUG=\d+`).ReplaceAllString(debug, "DEBUG="+step)
	inDelve(t, dir, atDuplicate, "next\nprint in\n", 1, `Value: "`+literal+`"`)
	// The last step is that of a client of the workload, whose code is Seedbed's.
	p.take(t, "SEEDBED_DEBUG=*")
	inDelve(t, dir, debug, "", 1, "hardcoded-breakpoint")

	// The register is no program. TestBuildAsTheReferenceOfMachinesSays runs this command.
	p.take(t, "go tool simtest")

	// The fix: each call of a client has an address of its own, so a second request from there is a duplicate.
	server := filepath.Join(dir, "register.go")
	fix := strings.NewReplacer(
		"struct{ env sim.Env }", "struct{ env sim.Env; seen map[sim.NodeID]bool }",
		"r.env = env", "r.env = env; r.seen = make(map[sim.NodeID]bool)",
		"in, out :=", "if r.seen[from] { return }; r.seen[from] = true; in, out :=")
	buggy := read(t, server)
	write(t, server, fix.Replace(buggy))
	p.run(t, dir, "seedbed replay *", 0, " passes: its run holds")
	run(t, dir, "go test -v -run 'TestRegister/repro.json'", 0, " passes: its run holds")
	run(t, dir, "find testdata -type f", 0, "!fixed")

	// The bug returns in the third of five commits.
	run(t, dir, "git init -q; cp testdata/seedbed/TestRegister/*.repro.json failure.repro.json", 0)
	for i, code := range []string{fix.Replace(buggy), fix.Replace(buggy), buggy, buggy, buggy} {
		write(t, server, fmt.Sprintf("%s\n// Commit %d.\n", code, i+1))
		run(t, dir, fmt.Sprintf("git add *.go; git -c user.name=Test -c user.email=test@example.com commit -qm 'Commit %d'", i+1), 0)
	}
	run(t, dir, "git bisect start HEAD HEAD~4", 0)
	p.run(t, dir, "git bisect run *", 0, `(?s)is the first bad commit.*Commit 3`)
}

// duplicateWrite returns the step of a report in which the server gets a write for the second time, and its value.
func duplicateWrite(t *testing.T, report string) (step, value string) {
	duplicate := regexp.MustCompile(`(\d+) +\S+ +server receives Input \(write "(\S+)"\).*\(a duplicate`)
	found := duplicate.FindStringSubmatch(report)
	if found == nil {
		t.Fatalf("the server receives no duplicate of a write:\n%s", report)
	}
	return found[1], found[2]
}

// registerModule returns a new directory with that module, for the guides that continue from there.
func registerModule(t *testing.T) string {
	// The other commands of that guide are for its own test to run.
	guide := &page{name: "docs/guides/protocol.md", commands: make(map[string]bool)}
	for _, command := range commandsIn(read(t, filepath.Join(clone(), guide.name))) {
		guide.commands[command] = false
	}
	dir := emptyDirectory(t)
	setUpRegister(t, guide, dir)
	return dir
}
