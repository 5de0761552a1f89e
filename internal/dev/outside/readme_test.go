//go:build linux

package outside

import "testing"

func TestREADME(t *testing.T) {
	p := readPage(t, "README.md")

	found := p.run(t, clone(), "go tool simtest -C examples/logstore", 1, "log corrupt", "!binary again",
		`(?s)is being shrunk[^\n]*\n +liveness: .*--- FAIL`)
	p.shows(t, "log corrupt", found)
	confirmTornLog(t)

	report := p.run(t, clone(), "go run ./cmd/seedbed hunt *", 1, "staleLeaderRead: violated", "isolate node 5")
	printed := pageOf(t, "the report of the hunt", report)
	printed.run(t, clone(), "go run * replay *.json", 1, "linearizability")
	printed.run(t, clone(), "go run * replay * --explain", 1, "node 5 .*became leader")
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
