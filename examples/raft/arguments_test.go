//go:build long || slow

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/base/shell"
)

func TestWithArgumentsItIsTheCommand(t *testing.T) {
	program := filepath.Join(t.TempDir(), "tour.exe")
	if output, err := exec.CommandContext(t.Context(), "go", "build", "-o", program, ".").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	const failing = "run raft --nodes 3 --set tuning=fixed --mistake " + mistake + " --seed 3"
	for _, c := range []struct {
		args, stdin, variable string
		code                  int
		want                  string
	}{
		{args: "list raft", want: mistake},
		{args: "--help", want: "  tour hunt raft"},
		{args: failing, code: 1, want: "Explain: " + shell.Current().Program(program) + " run raft"},
		{args: "run raft --faults -", stdin: `{"entries": nonsense`, code: 2, want: "standard input:"},
		{args: "run paxos", code: 2, want: "paxos"},
		{args: "list raft", variable: "PATH=", code: 2, want: "needs Go, and there is no go command"},
	} {
		command := exec.CommandContext(t.Context(), program, strings.Fields(c.args)...)
		command.Dir = t.TempDir() // it finds its source from anywhere
		command.Stdin = strings.NewReader(c.stdin)
		if c.variable != "" {
			command.Env = append(os.Environ(), c.variable)
		}
		output, err := command.CombinedOutput()
		if command.ProcessState.ExitCode() != c.code || !strings.Contains(string(output), c.want) {
			t.Errorf("%s %s: got %v and\n%s\nwant the exit code %d and %q", c.variable, c.args, err, output, c.code, c.want)
		}
	}
}
