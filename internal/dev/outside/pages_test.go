//go:build linux

package outside

import (
	"bufio"
	"context"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// inBothPackages runs a test in an empty directory twice: for a library, and for a package main. The test calls adapt
// with the directory of its package when that has all its files.
func inBothPackages(t *testing.T, test func(t *testing.T, dir string, adapt func(dir string))) {
	t.Run("library", func(t *testing.T) { test(t, emptyDirectory(t), func(string) {}) })
	t.Run("main", func(t *testing.T) { test(t, emptyDirectory(t), func(dir string) { makeMain(t, dir) }) })
}

// makeMain turns the package in a directory into a program.
func makeMain(t *testing.T, dir string) {
	run(t, dir, `sed -i 's/^package .*/package main/' *.go`, 0)
	write(t, filepath.Join(dir, "main.go"), "package main\n\nfunc main() { println(\"the real program runs\") }\n")
}

// ownStore makes a module with the server and client of examples/logstore, and the test of a page.
func ownStore(t *testing.T, dir, test string) {
	run(t, dir, "go mod init example.com/store; cp ../seedbed/examples/logstore/{*.go,go.sum} .", 0)
	path := filepath.Join(dir, "store_test.go")
	example := regexp.MustCompile(`(?ms)^func TestStore.*?^}\n`)
	write(t, path, example.ReplaceAllLiteralString(read(t, path), test))
	library := regexp.MustCompile(`github.com/tidwall/wal v\S+`).FindString(read(t, clone()+"/examples/logstore/go.mod"))
	run(t, dir, "go mod edit -require "+strings.Replace(library, " ", "@", 1), 0) // a later version may not have the bug
}

// ownTests makes a module whose package queue has TestCounter, which fails rarely, and TestQueue, which always does.
func ownTests(t *testing.T, dir string, adapt func(string)) {
	queue := filepath.Join(dir, "queue")
	if err := os.CopyFS(queue, os.DirFS("testdata/queue")); err != nil {
		t.Fatal(err)
	}
	run(t, dir, "go mod init example.com/own", 0)
	adapt(queue)
}

// oneThread keeps TestCounter from failing by chance where it runs without a schedule.
const oneThread = "GOMAXPROCS=1 "

// replace replaces a text that a file must have.
func replace(t *testing.T, path, old, new string) {
	t.Helper()
	text := read(t, path)
	if !strings.Contains(text, old) {
		t.Fatalf("%s does not have %q", path, old)
	}
	write(t, path, strings.Replace(text, old, new, 1))
}

// checkExcerpt checks that a source has a block of code of a page, however it is indented.
func checkExcerpt(t *testing.T, p *page, block, source string) {
	t.Helper()
	plain := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	if !strings.Contains(plain(source), plain(block)) {
		t.Errorf("%s shows code that its example does not have:\n%s", p.name, block)
	}
}

// failService runs the test of examples/service, which must find the planted bug.
func failService(t *testing.T, dir, command string) string {
	t.Helper()
	return run(t, dir, command, 1, "linearizability", `(?s)How it happened:.*upgrade kv`)
}

// only returns the blocks of code of a page, which must be as many as its test uses.
func only(t *testing.T, blocks []string, n int) []string {
	if len(blocks) != n {
		t.Fatalf("the page has %d blocks of Go code, and its test uses %d", len(blocks), n)
	}
	return blocks
}

// getPage starts a server in the clone, and gets the page whose address it prints.
func getPage(t *testing.T, script string) {
	ctx, stop := context.WithCancel(t.Context())
	server := shell(ctx, clone(), "export TMPDIR="+emptyDirectory(t)+"; "+script+" 2>&1")
	output, err := server.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	defer server.Wait()
	defer stop()
	address, printed := "", ""
	for lines := bufio.NewScanner(output); address == "" && lines.Scan(); {
		printed += lines.Text() + "\n"
		address = regexp.MustCompile(`http://127\.0\.0\.1:\d+`).FindString(printed)
	}
	response, err := http.Get(address)
	if err != nil {
		t.Fatalf("%v\n%s", err, printed)
	}
	defer response.Body.Close()
	if body, err := io.ReadAll(response.Body); err != nil || !strings.Contains(string(body), "<html") {
		t.Errorf("got %v and %.200q, want a page", err, body)
	}
}
