//go:build linux

package outside

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

func TestGuideToExistingTests(t *testing.T) {
	p := readPage(t, "docs/guides/existing-tests.md")
	code := only(t, p.code(), 2)
	flaky, fix := code[0], code[1]
	// Other tests use the command meanwhile, so it must not be replaced.
	run(t, clone(), "GOBIN="+filepath.Join(emptyDirectory(t), "bin")+" "+p.take(t, "go install *"), 0)

	dir := emptyDirectory(t)
	file := filepath.Join(dir, "counter_test.go")
	p.run(t, dir, "go mod init *", 0)
	write(t, file, flaky)
	run(t, dir, oneThread+p.take(t, "go test"), 0)
	p.shows(t, "TestCounter fails if", p.run(t, dir, "seedbed test -seeds 1000 ./...", 1))
	p.shows(t, "    schedule: ", p.run(t, dir, "seedbed test ./...", 1))
	p.run(t, dir, "seedbed test", 1, "got 1, want 2")
	run(t, dir, oneThread+"go test", 0)

	increment := regexp.MustCompile(`(?ms)^func \(c \*Counter\) Increment.*?^}\n`)
	write(t, file, increment.ReplaceAllLiteralString(flaky, fix))
	p.shows(t, "no longer applies", p.run(t, dir, "seedbed test ./...", 3))
	p.run(t, dir, "rm *", 0)
	p.shows(t, "No failure in", p.run(t, dir, "seedbed test -seeds 1000 ./...", 0))
	p.run(t, dir, "seedbed test -seeds 1000 -run *", 0)
	run(t, dir, p.bounded(t, "seedbed test -for *", "5m -race", "200ms",
		"the standard library takes a minute to compile"), 0)

	others := emptyDirectory(t) + "-others"
	for _, source := range []string{"testdata/locks", "testdata/flaky"} {
		if err := os.CopyFS(others, os.DirFS(source)); err != nil {
			t.Fatal(err)
		}
	}
	output := run(t, others, "go mod init example.com/store; seedbed test -seeds 1000", 1)
	for _, report := range []string{"A cycle of locks", "leak: ", "TestIssuedNow fails if", "is left out"} {
		p.shows(t, report, output)
	}
}

func TestGuideToExistingTestsAndItsReference(t *testing.T) {
	p := readPage(t, "docs/reference/gotests.md")
	only(t, p.code(), 0)
	const wrong = "the sum is 1"

	inBothPackages(t, func(t *testing.T, dir string, adapt func(string)) {
		ownTests(t, dir, adapt)
		for _, command := range []string{"go test", "go test -v", "seedbed test"} {
			p.run(t, dir+"/queue", command, 1, "FAIL")
		}
		for _, command := range []string{
			"seedbed test -seeds 1000 -run TestQueue ./queue",
			"seedbed test ./...",
			"SEEDBED_SEED=17 seedbed test -run TestQueue ./queue",
			"seedbed test -seeds 1 -from 17 -run TestQueue ./queue",
		} {
			run(t, dir, "rm -rf queue/testdata", 0)
			p.run(t, dir, command, 1, wrong)
		}
		p.run(t, dir, "seedbed env", 0, "export GOFLAGS=")
		run(t, dir, p.take(t, `eval "$(seedbed env)"`)+"; SEEDBED_SEED=17 go test ./queue", 1, wrong, "SEEDBED_SEED=17")

		run(t, dir, "rm -rf queue/testdata queue/queue_test.go", 0)
		run(t, dir, oneThread+p.take(t, "seedbed test ./..."), 0, "ok")
		p.run(t, dir, "seedbed test -seeds 1000 ./...", 1, "TestCounter fails if", "Saved: queue/testdata")
		p.run(t, dir, "seedbed test ./...", 1, "got 1, want 2")
		run(t, dir, "rm -r queue/testdata", 0)
		p.run(t, dir, "seedbed test -seeds 1000 -from 50000 ./...", 1, "got 1, want 2")
		run(t, dir, "rm -r queue/testdata", 0)
		p.run(t, dir, "seedbed test -seeds 1000 -leaks ./...", 1, "got 1, want 2")
		run(t, dir, p.bounded(t, "seedbed test -c *", "all=-N", "-N",
			"the standard library takes a minute to compile"), 0)
		run(t, dir, p.bounded(t, "cd queue *", "dlv exec ../queue.test --", "../queue.test", "it needs no debugger"), 1,
			"got 1, want 2")
		run(t, dir, "rm -r queue/testdata; "+p.bounded(t, "seedbed test -for *", " -race", "",
			"the standard library takes a minute to compile"), 1, "got 1, want 2")
	})
}
