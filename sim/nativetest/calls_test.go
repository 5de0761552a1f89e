//go:build linux && amd64 && slow

package nativetest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/dev/slow"
	"seedbed.example/sim"
)

// callsVariable has the executable in the test that an ordinary user runs.
const callsVariable = "NATIVETEST_CALLS"

func TestCallsAreThoseOfLinux(t *testing.T) {
	executable := os.Getenv(callsVariable)
	if executable == "" {
		executable = compile(t, "calls/*.c", "-lm")
	}
	real := exec.Command(executable)
	real.Dir = t.TempDir()
	want, err := real.Output()
	if err != nil || !strings.HasSuffix(string(want), "done\n") {
		t.Fatalf("on the real kernel: %v\n%s", err, want)
	}
	for _, seed := range slow.Seeds(20, 500) {
		got := outputOf(t, sim.Command{Executable: executable}, seed)
		if diff := cmp.Diff(string(want), got); diff != "" {
			t.Fatalf("seed %d (-real +simulated):\n%s", seed, diff)
		}
	}
	if os.Getuid() == 0 {
		repeatAsNobody(t, executable)
	}
}

// repeatAsNobody runs a test again without any privileges, and with a cache of its own.
func repeatAsNobody(t *testing.T, executable string) {
	const nobody = 65534
	home, err := os.MkdirTemp("", "nobody") // that of the test is in one that only root can enter
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(home)
	self, _ := os.Executable()
	if output, err := exec.Command("cp", "-L", self, executable, home).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, output)
	}
	if err := os.Chown(home, nobody, nobody); err != nil {
		t.Fatal(err)
	}
	again := exec.Command(filepath.Join(home, filepath.Base(self)), "-test.v", "-test.run=^"+t.Name()+"$")
	again.Dir = home
	again.Env = []string{"HOME=" + home, "PATH=/usr/bin:/bin", callsVariable + "=" + filepath.Join(home, filepath.Base(executable))}
	again.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
	output, err := again.CombinedOutput()
	if err != nil || !strings.Contains(string(output), "--- PASS: "+t.Name()) {
		t.Errorf("as an ordinary user: %v\n%s", err, output)
	}
}
