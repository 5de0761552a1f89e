//go:build linux && (amd64 || arm64)

package linux

import (
	"os"
	"testing"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// onMachine calls f on a machine, in an empty directory, and returns the violations. It may call f more than once.
func onMachine(t *testing.T, f func()) []sim.Violation {
	t.Helper()
	for {
		w := sim.NewWorld(sim.Options{Choices: choice.Zero{}})
		returned := false
		w.Machine("m", func() {
			os.Mkdir("/work", 0o755)
			os.Chdir("/work")
			f()
			returned = true
		})
		w.RunFor(time.Hour)
		w.Close()
		if w.Repeat() {
			continue
		}
		if !returned && len(w.Violations()) == 0 {
			t.Error("the function has not returned on the machine")
		}
		return w.Violations()
	}
}
