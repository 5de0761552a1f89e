//go:build linux

package outside

import (
	"path/filepath"
	"testing"
)

func TestGuideToLibraries(t *testing.T) {
	p := readPage(t, "docs/guides/library.md")
	example := filepath.Join(clone(), "integrations/etcdraft/raft37/minimal")
	source := read(t, example+"/server.go") + read(t, example+"/server_test.go")
	for _, block := range p.code() {
		checkExcerpt(t, p, block, source)
	}

	dir := emptyDirectory(t)
	run(t, dir, takeScript(t, p, "SEEDBED=*", "go mod init *", "go mod edit *", "cp *", "go mod tidy"), 0)
	p.run(t, dir, "go test", 0, "checked: ")

	replace(t, filepath.Join(dir, "server.go"), "\ts.check(s.wal.Sync())\n", "")
	p.shows(t, "panic: in step", run(t, dir, "go test", 1, `MsgVote\{To:2 From:1 Term:1 LogTerm:1 Index:1\}`))
}
