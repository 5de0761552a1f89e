//go:build linux

package outside

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestREADME(t *testing.T) {
	p := readPage(t, "README.md")
	t.Run("first command", func(t *testing.T) { runFirstCommand(t, p) })
	t.Run("own test", func(t *testing.T) { runOwnTest(t, p) })

	found := p.run(t, clone(), "go tool simtest -C examples/logstore", 1, "log corrupt", "!binary again",
		`(?s)is being shrunk[^\n]*\n +liveness: .*--- FAIL`)
	p.shows(t, "log corrupt", found)
	confirmTornLog(t)

	report := p.run(t, clone(), "go run ./cmd/seedbed hunt *", 1, "staleLeaderRead: violated", `node \d is cut off from`)
	printed := pageOf(t, "the report of the hunt", report)
	printed.run(t, clone(), "go run * replay *.json", 1, "linearizability")
	printed.run(t, clone(), "go run * replay * --explain", 1, `node \d .*became leader`)
	printed.run(t, clone(), "go run * run raft *", 1, "linearizability")
	pages := emptyDirectory(t)
	run(t, clone(), "TMPDIR="+pages+" "+printed.take(t, "go run * view *"), 1, "Page:") // no terminal, so no browser
	run(t, pages, "grep -l '<html' *.html", 0)
	run(t, clone(), p.bounded(t, "go test ./...", "./...", "./clock ./examples/register",
		"CI runs all tests anyway, and they take minutes"), 0, "ok")
	p.run(t, clone(), "go install ./cmd/seedbed", 0)

	// The table of the ways in names these two, which need more of the installation than the other commands.
	run(t, clone(), "seedbed maelstrom test -w echo --bin internal/teach/maelstrom/solution "+
		"--node-count 1 --time-limit 10 --seeds 3 -- echo", 0, "echo: holds")
	t.Run("serve", func(t *testing.T) { getPage(t, "go run ./cmd/seedbed serve --address 127.0.0.1:0") })
}

func runFirstCommand(t *testing.T, p *page) {
	const listFiles = `find . -type f -printf '%p %T@\n' | sort`
	before := run(t, clone(), listFiles, 0)
	temporary := emptyDirectory(t)
	output := run(t, clone(), "TMPDIR="+temporary+" "+p.take(t, "go run ./examples/raft"), 0,
		`(?s)raft: holds.*before it is shrunk.*The failure needs.*How it happened.*(is not linearizable: [^\n]*trace hash \w{16}\n.*){2}`)
	p.shows(t, "before it is shrunk", output)
	lines := strings.Count(output, "\n")
	if lines > 100 {
		t.Errorf("the output has %d lines, want at most 100:\n%s", lines, output)
	}
	_, path, _ := strings.Cut(output, "drawn, open ")
	if !strings.Contains(read(t, strings.TrimSpace(path)), "<html") {
		t.Errorf("%s is no page", path)
	}
	if run(t, clone(), listFiles, 0) != before {
		t.Error("the command has changed files of the clone")
	}
}

func runOwnTest(t *testing.T, p *page) {
	dir := emptyDirectory(t)
	run(t, dir, `cp ../seedbed/examples/register/*.go ../seedbed/go.{mod,sum} .
		go mod edit -module example.com/register -require seedbed.example@v0.0.0 -replace seedbed.example=../seedbed`, 0)
	useNetworkFaults(t, dir)
	checkExcerpt(t, p, only(t, p.code(), 1)[0], read(t, filepath.Join(dir, "register_test.go")))
	p.shows(t, "a duplicate", p.run(t, dir, "go test", 1, "Saved: "))
}
