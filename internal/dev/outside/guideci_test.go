//go:build linux

package outside

import (
	"path/filepath"
	"strings"
	"testing"
)

// partsOfGuideToCI returns the guide without its section about fleets, and that section, whose test is slow.
func partsOfGuideToCI(t *testing.T) (jobs, fleet string) {
	jobs, fleet, found := strings.Cut(read(t, clone()+"/docs/guides/ci.md"), "\n## A first fleet\n")
	if !found {
		t.Fatal("docs/guides/ci.md has no section about fleets")
	}
	return jobs, fleet
}

// ownRegister makes a module with the test of examples/register, and returns its directory.
func ownRegister(t *testing.T) string {
	dir := emptyDirectory(t)
	run(t, dir, `go mod init example.com/register
		go mod edit -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed -tool seedbed.example/cmd/simtest
		cp ../seedbed/examples/register/register{,_test}.go .
		go mod tidy`, 0)
	return dir
}

func TestGuideToCI(t *testing.T) {
	jobs, _ := partsOfGuideToCI(t)
	p := pageOf(t, "docs/guides/ci.md", jobs)
	only(t, p.code(), 0)
	dir := ownRegister(t)
	p.run(t, dir, "go test -v -artifacts ./...", 0, "ok", "checked: ")
	p.run(t, dir, "go test", 0, "ok")
	counts := strings.Replace(p.take(t, "SEEDBED_COUNTS=FILE"), "FILE", "$PWD/counts.jsonl", 1)
	run(t, dir, counts+" go test && cat counts.jsonl", 0, `"test":"TestRegister"`, `"runs":1000`)
	p.run(t, dir, "go doc seedbed.example/simtest", 0, "SEEDBED_COUNTS", "neverDrawn")
	p.take(t, "go tool simtest") // it takes minutes to build, and the test of the guide to services runs it

	// With faults of the network the register has a bug.
	test := filepath.Join(dir, "register_test.go")
	write(t, test, strings.Replace(read(t, test), `"crash"`, `"network"`, 1))
	nightly := "GITHUB_STEP_SUMMARY=$PWD/summary.md\n" + p.take(t, "export SEEDBED_SUMMARY=*") + "\n" +
		p.bounded(t, "SEEDBED_FROM=*", "30m", "1s", "a test can't search for half an hour")
	run(t, dir, nightly, 1, "linearizability")
	run(t, dir, "cat summary.md", 0, "TestRegister", "linearizability")
	run(t, dir, "find _artifacts testdata/seedbed", 0, `\.html`, `repro\.json`)
	p.run(t, dir, "go test ./...", 1, `repro\.json`)

	// Only the vendored copy is left when the clone is missing. Listing what the test needs is cheaper than a build.
	p.run(t, dir, "go mod vendor", 0)
	run(t, dir, `sed -i 's,=> ../seedbed,=> ../missing,' go.mod vendor/modules.txt; go list -deps -test ./...`, 0)

	// These are settings that the commands above have.
	p.take(t, "SEEDBED_SUMMARY=FILE")
	p.take(t, "SEEDBED_KEEP_GOING=1")
}
