//go:build linux

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/mod/modfile"
)

// A shell runs scripts in a directory, with variables besides those of the test.
type shell struct {
	*testing.T
	dir string
	env []string
}

// newShell returns a shell in an empty directory. Its git ignores the user's settings, reads only local repositories,
// and makes the same commits each time.
func newShell(t *testing.T) shell {
	checkout, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	goMod, err := os.ReadFile(filepath.Join(checkout, "go.mod"))
	if err != nil {
		t.Fatal(err)
	}
	s := shell{t, t.TempDir(), []string{
		"CHECKOUT=" + checkout, "MODULE=" + modfile.ModulePath(goMod), "GOWORK=off",
		"GIT_CONFIG_GLOBAL=" + filepath.Join(checkout, "internal/dev/release/testdata/gitconfig"), "GIT_CONFIG_NOSYSTEM=1",
	}}
	for _, who := range []string{"GIT_AUTHOR_", "GIT_COMMITTER_"} {
		s = s.with(who+"NAME=test", who+"EMAIL=test@example.com", who+"DATE=2026-01-02T03:04:05Z")
	}
	return s
}

func (s shell) with(settings ...string) shell {
	s.env = append(s.env[:len(s.env):len(s.env)], settings...)
	return s
}

// empty returns a shell with the same variables in a new directory.
func (s shell) empty() shell {
	s.dir = s.TempDir()
	return s
}

func (s shell) command(script string) *exec.Cmd {
	c := exec.Command("bash", "-eo", "pipefail", "-c", script)
	c.Dir = s.dir
	c.Env = append(c.Environ(), s.env...)
	return c
}

// run runs a script, which must end with an exit code, and whose output must match each pattern.
func (s shell) run(script string, code int, patterns ...string) string {
	s.Helper()
	c := s.command(script)
	output, err := c.CombinedOutput()
	if got := c.ProcessState.ExitCode(); got != code {
		s.Fatalf("%s: exit code %d (%v), want %d:\n%s", script, got, err, code, output)
	}
	if cpu := c.ProcessState.UserTime() + c.ProcessState.SystemTime(); cpu > time.Second {
		s.Logf("%.1f CPU seconds: %.70q", cpu.Seconds(), script)
	}
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).Match(output) {
			s.Errorf("%s: the output does not match %q:\n%s", script, pattern, output)
		}
	}
	return strings.TrimSpace(string(output))
}

// copyCheckout returns a shell in a new repository, whose one commit has the files of the work tree.
func copyCheckout(t *testing.T) shell {
	s := newShell(t)
	s.run(`(cd "$CHECKOUT"; git ls-files -z --cached --others --exclude-standard |
			tar -c --null --ignore-failed-read -T -) | tar -x
		git init -q; git add -A -f; git commit -qm Copy`, 0)
	return s
}
