//go:build linux && slow

package outside

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

// ownService returns a copy of examples/service without its saved failures. All copies have the same path, for the
// build cache.
func ownService(t *testing.T) string {
	dir := filepath.Join(home, "service")
	if err := os.RemoveAll(dir); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(dir, os.DirFS(clone()+"/examples/service")); err != nil {
		t.Fatal(err)
	}
	run(t, dir, "rm -rf testdata; go mod edit -replace seedbed.example=../seedbed", 0)
	return dir
}

// readCode reads a page of which only the code is checked, and not the commands.
func readCode(t *testing.T, name string) *page {
	return &page{name: name, text: read(t, clone()+"/"+name)}
}

// blockWith returns the first block of Go code that has a text.
func (p *page) blockWith(t *testing.T, text string) string {
	t.Helper()
	for _, block := range p.code() {
		if strings.Contains(block, text) {
			return block
		}
	}
	t.Fatalf("%s has no code with %q", p.name, text)
	return ""
}

// fixService replaces the function that has the injected bug by the one in the guide.
func fixService(t *testing.T, dir string) {
	encode := regexp.MustCompile(`(?ms)^func encode\(.*?}\n\n?`)
	fixed := regexp.MustCompile(`(?ms)^func encode\(.*?^}\n`).FindString(read(t, clone()+"/docs/guides/service.md"))
	path := dir + "/cmd/server/message.go"
	replace(t, path, encode.FindString(read(t, path)), fixed+"\n")
}

// The injected bug needs both releases to run at the same time, and the service has no other.
func TestServiceFailsOnlyInARollingUpgrade(t *testing.T) {
	seeds, hold := sweep(t, 501)
	for _, release := range []string{"old", "next"} {
		t.Run(release+" alone", func(t *testing.T) {
			dir := ownService(t)
			replace(t, dir+"/service_test.go", "w.Program(name, old, next)", "w.Program(name, "+release+")")
			run(t, dir, seeds, 0, hold)
		})
	}
	t.Run("upgrade with downtime", func(t *testing.T) {
		dir := ownService(t)
		write(t, dir+"/plan.json", `[
			{"at": "2s", "for": "1s", "fault": "crash", "nodes": [1, 2, 3]},
			{"at": "2.5s", "fault": "upgrade", "nodes": [1, 2, 3], "version": 1, "every": "2ms", "grace": "1ms"}]`)
		run(t, dir, "SEEDBED_SET=faults=plan.json SEEDBED_SEEDS=100 go tool simtest -v", 0, "100 seeds hold")
	})
	t.Run("fixed", func(t *testing.T) {
		dir := ownService(t)
		fixService(t, dir)
		run(t, dir, seeds, 0, hold)
		seeds, hold := sweep(t, 201)
		run(t, dir, "SEEDBED_SET=faults=deploy "+seeds, 0, hold)
	})
}

// sweep returns a command that runs the first n seeds, or the third of them that .ci/slow has chosen for today, and what
// it prints if they hold.
func sweep(t *testing.T, n int) (command, holds string) {
	from := 0
	which := os.Getenv("SLOW_THIRD")
	if which != "" {
		third, err := strconv.Atoi(which)
		if err != nil {
			t.Fatalf("SLOW_THIRD: %v", err)
		}
		n /= 3
		from = third * n
	}
	command = fmt.Sprintf("SEEDBED_FROM=%d SEEDBED_SEEDS=%d go tool simtest -v -timeout 0", from, n)
	return command, fmt.Sprintf("%d seeds hold", n)
}

// addTestModule makes the module for the tests of a service as the guide says, and returns its directory. The files of
// the service's module must be the same at the end of the test.
func addTestModule(t *testing.T, guide *page, service string) string {
	before := run(t, service, "cat go.mod go.sum", 0)
	t.Cleanup(func() {
		after := read(t, service+"/go.mod") + read(t, service+"/go.sum")
		if after != before {
			t.Errorf("the module of the service has changed from\n%s\nto\n%s", before, after)
		}
	})
	run(t, service, takeScript(t, guide, "mkdir *", "cd *", "go mod init *", "go mod edit -require *"), 0)
	return service + "/simulation"
}

func TestServiceKeepsItsVersions(t *testing.T) {
	guide := readCode(t, "docs/guides/service.md")
	guide.commands = make(map[string]bool)
	for _, command := range commandsIn(guide.text) {
		guide.commands[command] = false
	}
	const files = "../seedbed/internal/dev/outside/testdata/older"
	service := emptyDirectory(t)
	run(t, service, "cp -r "+files+`/cmd .; go mod init example.com/service
		go mod edit -go 1.21 -require github.com/spf13/cobra@v1.8.1; go mod tidy; cat go.mod`, 0, `go 1\.21\n`)
	dir := addTestModule(t, guide, service)
	run(t, dir, "cp ../"+files+"/*.go .; go mod tidy", 0)

	// Since Go 1.22, each iteration of a loop has its own variable.
	const test, versions = "go tool simtest -v", `(?s)shared loop variable: true.*cobra\sv1\.8\.1.*httpmuxgo121=1`
	run(t, dir, test, 0, versions)
	run(t, service, "unset GOWORK; go work init .; go work edit -go 1.21; go work vendor", 0)
	run(t, dir, "unset GOWORK; GOWORK=off go work init .; "+test, 0, versions)

	replace(t, dir+"/older_test.go", `Dir: "..", Package: "./`, `Package: "../`)
	run(t, dir, test, 1, "name that module in Command.Dir")
	replace(t, dir+"/older_test.go", `"../`, `"./`)
	run(t, dir, test, 1, "name that module in Command.Dir")
}

func TestServiceGuide(t *testing.T) {
	p := readPage(t, "docs/guides/service.md")
	code := only(t, p.code(), 10)
	start := code[0]
	examples := read(t, clone()+"/scenarios/web/example_test.go")
	for _, block := range code[1:3] {
		checkExcerpt(t, p, block, examples)
	}
	dir := ownService(t)
	test := read(t, dir+"/service_test.go")
	for _, block := range code[3:7] {
		checkExcerpt(t, p, block, test)
	}
	checkExcerpt(t, p, code[7], read(t, clone()+"/sim/machinetest/replicas_test.go"))
	checkExcerpt(t, p, code[8], read(t, clone()+"/integrations/programs/cometbft_test.go"))

	// The reference continues with the same examples.
	web := readPage(t, "docs/reference/web.md")
	checkExcerpt(t, web, only(t, web.code(), 1)[0], examples)

	run(t, dir, `rm service_test.go; go mod edit -droprequire seedbed.example -dropreplace seedbed.example
		go mod edit -droptool seedbed.example/cmd/simtest
		go mod tidy; ! grep seedbed go.mod`, 0)
	service := dir
	dir = addTestModule(t, p, service)
	write(t, dir+"/start_test.go", start)
	p.run(t, dir, "go mod tidy", 0)
	p.shows(t, "pgw crashes", p.run(t, dir, "go tool simtest -run TestPushgateway", 1))
	web.run(t, dir, "go doc *", 0, "type Call func")
	run(t, dir, "rm -r start_test.go testdata", 0)

	withDir := strings.NewReplacer("sim.Command{", `sim.Command{Dir: "..", `)
	test = withDir.Replace(test)
	write(t, dir+"/service_test.go", test)
	run(t, dir, takeScript(t, p, "go mod edit -replace *", "go mod tidy"), 0)
	p.shows(t, "upgrade kv", failService(t, dir, p.take(t, "go tool simtest")))
	fixService(t, service)
	run(t, dir, "SEEDBED_SEEDS=1 go tool simtest -v", 0, " passes: its run holds")
	run(t, dir, "rm -r testdata", 0)

	const few, why = "SEEDBED_SEEDS=50 ", "another test runs hundreds of seeds"
	run(t, dir, p.bounded(t, "SEEDBED_SEEDS=*", "5000", "50", why), 0, `50 seeds hold.* \d+ operations`)
	run(t, dir, p.bounded(t, "SEEDBED_SET=* go tool simtest", "", few, why), 0, "PASS")
	run(t, dir, few+p.take(t, "SEEDBED_SET=faults=cloud")+" go tool simtest", 0, "PASS")
	p.run(t, dir, "SEEDBED_DOCTOR=*", 0, "PASS")
	run(t, dir, p.bounded(t, "go tool simtest -coverpkg=*", "", few, why), 0, `coverage: [6-9]\d`)
	run(t, dir, p.bounded(t, "SEEDBED_SABOTAGE=*", "", few, why), 0, "wipe .*: NOTICED", "down .*: NOTICED")

	// A tool that a client repeats, as the reference of programs advises, gets through the faults.
	const smokeTest = `w.Go("smoke test", func(p *sim.Process) {
		for p.Exec(sim.Command{Dir: "..", Package: "./cmd/worker", Env: env, Files: files}) != nil {
			p.Sleep(500 * time.Millisecond)
		}
	})
`
	const setup = "\t\treturn scenarios.Setup{"
	replace(t, dir+"/service_test.go", setup, smokeTest+setup)
	replace(t, dir+"/service_test.go", `"testing"`, `"testing"; "time"`)
	run(t, dir, few+"go tool simtest", 0, "PASS")

	write(t, dir+"/service_test.go", test)
	replace(t, service+"/cmd/server/database.go", "synchronous(FULL)", "synchronous(OFF)")
	run(t, dir, p.take(t, "SEEDBED_SHRINK_FOR=*")+" go tool simtest", 1, `kv\d crashes`)
}
