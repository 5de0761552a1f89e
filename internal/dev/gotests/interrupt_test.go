//go:build linux && slow

package gotests

import (
	"bufio"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"syscall"
	"testing"
)

func TestInterruptedSearchEndsWithItsTable(t *testing.T) {
	m := newCounterModule(t, "counter")
	m.write("counter_test.go", strings.NewReplacer(`"sync"`, `"log"; "sync"`, "t.Errorf", "log.Fatalf").Replace(lostUpdate))
	want := regexp.MustCompile(`(?s)interrupted.*\nTestCounter +[\d,]+ of [\d,]+ +\d+ [^\n]*got 1, want 2\n +schedule: .* log: `)

	// A terminal signals the whole group of processes, and kill only the command.
	for receiver, sign := range map[string]int{"group": -1, "command": 1} {
		var output strings.Builder
		cmd := exec.Command("seedbed", "test", "-vet=off", "-for=2m", "-keep-going", "./...")
		cmd.Dir, cmd.Env, cmd.Stdout = m.directory, append(os.Environ(), "TMPDIR="+t.TempDir()), &output
		cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
		progress, err := cmd.StderrPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		last := ""
		for lines := bufio.NewScanner(progress); lines.Scan(); {
			last = lines.Text()
			if !strings.HasPrefix(lines.Text(), "found in ") {
				continue
			}
			if err := syscall.Kill(sign*cmd.Process.Pid, syscall.SIGINT); err != nil {
				t.Error(err)
			}
		}
		if err := cmd.Wait(); err == nil || !want.MatchString(output.String()) {
			t.Errorf("after a signal to the %s: %v, want a table in:\n%s", receiver, err, &output)
		}
		if last != "seedbed: interrupted after a failure was found" {
			t.Errorf("after a signal to the %s the last line is %q", receiver, last)
		}
	}
}
