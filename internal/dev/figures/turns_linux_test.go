package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// The first command waits for a child, which waits for a file. The second writes that when the child is stopped.
func TestDescendantsAreStoppedBetweenTurns(t *testing.T) {
	dir := t.TempDir()
	shell := func(script string) *turnTaker {
		command := exec.CommandContext(t.Context(), "timeout", "--foreground", "60", "sh", "-c", script)
		command.Dir = dir
		return &turnTaker{command: command, turn: 10 * time.Millisecond}
	}
	waiter := shell(`sh -c 'echo $$ >pid; until [ -e seen ] || [ ! -e pid ]; do :; done'; echo resumed`)
	watcher := shell(`until grep -qs 'T (stopped)' "/proc/$(cat pid)/status"; do :; done; : >seen`)
	if err := takeTurns(waiter, watcher); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(filepath.Join(dir, "seen")); err != nil || waiter.output.String() != "resumed\n" {
		t.Errorf("got %v and the output %q", err, &waiter.output)
	}
	if err := takeTurns(shell("echo why; exit 3")); err == nil || !strings.HasSuffix(err.Error(), "3\nwhy\n") {
		t.Errorf("got %v, want the exit status and the output", err)
	}
}
