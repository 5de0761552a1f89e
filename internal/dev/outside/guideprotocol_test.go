//go:build linux

package outside

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestGuideToProtocols(t *testing.T) {
	p := readPage(t, "docs/guides/protocol.md")
	code := only(t, p.code(), 6)
	files := []string{"register/register.go", "register/register_test.go", "lease/lease.go", "lease/lease_test.go"}
	for i, name := range files {
		if !strings.HasSuffix(read(t, filepath.Join(clone(), "examples", name)), code[i]) {
			t.Errorf("%s does not show the end of examples/%s", p.name, name)
		}
	}
	checkExcerpt(t, p, code[4], read(t, clone()+"/examples/shardkv/paxos/invariants.go"))
	checkExcerpt(t, p, code[5], read(t, clone()+"/examples/tickets/tickets_test.go"))

	inBothPackages(t, func(t *testing.T, dir string, adapt func(string)) {
		setUpRegister(t, p, dir)
		adapt(dir)
		p.run(t, dir, "go test", 0, "ok")

		useNetworkFaults(t, dir)
		p.shows(t, "Shrunk from", p.run(t, dir, "go test", 1))
		p.run(t, dir, "go test", 1, "repro.json")
		run(t, dir, "rm -r testdata", 0)
		p.run(t, dir, "SEEDBED_SEED=* go test *", 1, "linearizability")
	})

	t.Run("invariants", func(t *testing.T) {
		dir := emptyDirectory(t)
		run(t, dir, "cp -r "+clone()+"/examples/shardkv/. . && go mod edit -replace seedbed.example="+clone(), 0)
		run(t, dir, "git apply bugs/promise-before-sync.patch", 0)
		p.run(t, dir, "go doc seedbed.example/invariant", 0, "func Durable")
		p.shows(t, "a promise is kept", run(t, dir, "go test -run TestGroup ./kv", 1))
	})

	t.Run("lease", func(t *testing.T) {
		dir := emptyDirectory(t)
		setUpRegister(t, p, dir)
		run(t, dir, takeScript(t, p, "SEEDBED=*", "mkdir lease", "cp * lease", "cd lease", "go test"), 0, "checked: ")
		dir = filepath.Join(dir, "lease")
		p.run(t, dir, "seedbed vet *", 0, "No findings")

		restore := forgetPromises(t, dir)
		p.shows(t, "at most one server leads", p.run(t, dir, "go test", 1))
		restore()
		run(t, dir, p.take(t, "go test")+" -v", 0, " passes: its run holds", "1000 seeds hold")
	})
}

// takeScript returns some commands of a page as one script.
func takeScript(t *testing.T, p *page, patterns ...string) string {
	t.Helper()
	var script []string
	for _, pattern := range patterns {
		script = append(script, p.take(t, pattern))
	}
	return strings.Join(script, "\n")
}

// setUpRegister makes the module with which the guide to protocols begins.
func setUpRegister(t *testing.T, guide *page, dir string) {
	run(t, dir, takeScript(t, guide, "SEEDBED=*", "go mod init *", "go mod edit *", "cp * .", "go mod tidy"), 0)
}

// useNetworkFaults makes the test of the register fail.
func useNetworkFaults(t *testing.T, dir string) {
	test := filepath.Join(dir, "register_test.go")
	write(t, test, strings.Replace(read(t, test), `"crash"`, `"network"`, 1))
}

// forgetPromises deletes the line of lease.go that the guides tell the reader to delete.
func forgetPromises(t *testing.T, dir string) (restore func()) {
	path := filepath.Join(dir, "lease.go")
	correct := read(t, path)
	line := regexp.MustCompile(`(?s)(\) Start\(.*?\n)\ts\.promisedUntil = [^\n]*\n`)
	write(t, path, line.ReplaceAllString(correct, "$1"))
	return func() { write(t, path, correct) }
}
