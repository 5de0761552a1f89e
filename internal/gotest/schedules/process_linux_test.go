package schedules

import (
	"bytes"
	"os/exec"
	"testing"
	"time"
)

func TestWatchdogStopsAProcessThatSpinsOrBlocks(t *testing.T) {
	for _, script := range []string{"while :; do :; done", "read line"} {
		cmd := exec.Command("sh", "-c", script)
		if _, err := cmd.StdinPipe(); err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		w := watchdog{limit: time.Millisecond}
		if err := w.follow(t.Context(), cmd.Process.Pid, bytes.NewReader(make([]byte, headerSize))); err == nil {
			t.Errorf("%s: no verdict", script)
		}
		if script != "read line" && isBlocked(cmd.Process.Pid) {
			t.Error("a process that spins counts as blocked, so waiting for a core would count too")
		}
		cmd.Process.Kill()
		cmd.Wait()
	}
}
