//go:build linux

// Package outside tests Seedbed as its users meet it: with the commands of a shell, in a copy of the repository and in
// modules beside that. It is a module of its own because its builds take minutes. Run it with -count=1, since go test
// does not know what the commands read.
//
// Tests that share their builds have the same prefix, so that they can run as one part of the whole:
//   - TestREADME and TestGuide follow the README and the guides, apart from the two guides about services.
//   - TestService compiles services with SQLite or PostgreSQL's driver, and follows those two guides.
//   - TestBuild compiles machines and programs in many ways, some of which compile the standard library again.
package outside

import (
	"context"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"
)

var (
	checkout string // the repository itself, which only -rewrite changes
	home     string // has the copy, the modules and the installed commands
)

func clone() string { return filepath.Join(home, "seedbed") }

func TestMain(m *testing.M) {
	root, err := filepath.Abs("../../..")
	if err != nil {
		log.Fatal(err)
	}
	checkout = root
	path, reservation, err := reserveHome(checkout)
	if err != nil {
		log.Fatal(err)
	}
	defer reservation.Close()
	home = path
	defer os.RemoveAll(home)
	const script = `rm -rf "$0"; mkdir -p "$0/seedbed"
		git ls-files -z --cached --others --exclude-standard | tar -c --null --ignore-failed-read -T - |
			tar -x -C "$0/seedbed"
		cd "$0/seedbed"; go build -o ../bin/ ./cmd/seedbed`
	prepare := exec.Command("bash", "-eo", "pipefail", "-c", script, home)
	prepare.Dir = checkout
	if output, err := prepare.CombinedOutput(); err != nil {
		log.Fatalf("%v\n%s", err, output)
	}
	m.Run()
}

// shell returns a command for a script. It ends with all its children when ctx does.
func shell(ctx context.Context, dir, script string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "bash", "-ec", script)
	bin := filepath.Join(home, "bin")
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), "GOBIN="+bin, "PATH="+bin+":"+os.Getenv("PATH"), "GOWORK=off",
		"GOFLAGS=-vet=off "+os.Getenv("GOFLAGS")) // vet would take as long as the builds
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	cmd.WaitDelay = time.Minute
	return cmd
}

// run runs a script, which must end with an exit code, and whose output must match each pattern. A pattern that begins
// with "!" must not match.
func run(t *testing.T, dir, script string, code int, patterns ...string) string {
	t.Helper()
	cmd := shell(t.Context(), dir, script)
	output, err := cmd.CombinedOutput()
	logCost(t, script, cmd.ProcessState)
	if got := cmd.ProcessState.ExitCode(); got != code {
		t.Fatalf("%s: exit code %d (%v), want %d:\n%s", script, got, err, code, output)
	}
	for _, pattern := range patterns {
		expression, absent := strings.CutPrefix(pattern, "!")
		if regexp.MustCompile(expression).Match(output) == absent {
			t.Errorf("%s: the output does not fit %q:\n%s", script, pattern, output)
		}
	}
	return string(output)
}

// logCost shows under -v which commands make these tests slow.
func logCost(t *testing.T, script string, ended *os.ProcessState) {
	t.Helper()
	if ended == nil { // it has not started
		return
	}
	cpu := ended.UserTime() + ended.SystemTime()
	if cpu > 5*time.Second {
		t.Logf("%.0f CPU seconds: %.100q", cpu.Seconds(), script)
	}
}

// emptyDirectory returns a directory beside the clone.
func emptyDirectory(t *testing.T) string {
	dir := filepath.Join(home, regexp.MustCompile(`\W`).ReplaceAllString(t.Name(), "-"))
	write(t, filepath.Join(dir, ".keep"), "")
	return dir
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
}
