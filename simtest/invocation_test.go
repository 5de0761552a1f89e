package simtest

import (
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/base/shell"
)

func TestInvocationHasTheWayFromTheUsersDirectory(t *testing.T) {
	for commands, want := range map[string]string{ // each has been started by the next
		"go test ./...|bash":                                    "",
		"go test -C a ./...|bash":                               "a",
		"go -C=a test|bash":                                     "a",
		"x.test -C b|go test -C a":                              "a",
		"go test . -args -C a":                                  "",
		"go test|x.test|go test -C a":                           "",
		"go test|simtest -C a|go tool simtest -C a":             "a",
		"go test|simtest -C b|go run -C a example/simtest -C b": filepath.Join("a", "b"),
		"/m/toolchain@v1/bin/go test":                           packageDir,
		"dlv":                                                   packageDir,
	} {
		var all []parent
		for command := range strings.SplitSeq(commands, "|") {
			all = append(all, parent{args: strings.Fields(command), dir: "/src"})
		}
		if got := invocationOf(all).chdir; got != want {
			t.Errorf("%s: got -C %q, want %q", commands, got, want)
		}
	}
}

func TestCommandInAContainerIsForTheHost(t *testing.T) {
	t.Setenv(shell.PowerShellVariable, "1")
	got := invocation{chdir: "C:/Ann's shop", container: []string{"-container=podman"}}.command("TestX")
	want := `go run -C 'C:/Ann''s shop' seedbed.example/cmd/simtest -container=podman -run '^TestX$' `
	if !strings.HasPrefix(got, want) {
		t.Errorf("got %s, want it to begin with %s", got, want)
	}
}
