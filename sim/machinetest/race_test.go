//go:build linux && (amd64 || arm64) && race

package machinetest

import (
	"os"
	"os/exec"
	"sync"
	"testing"
)

func incrementWithoutALock() {
	var group sync.WaitGroup
	count := 0
	for range 2 {
		group.Go(func() { count++ })
	}
	group.Wait()
}

// The other tests show that the detector reports no false races. It must still find a real one.
func TestDataRaceOfAMachineIsReported(t *testing.T) {
	const variable = "MACHINETEST_RACES"
	if os.Getenv(variable) != "" {
		printed(t, incrementWithoutALock)
		return
	}
	printed(t, func() {}) // so that this binary has machines

	// A race fails the test in which it happens, so that runs in another process.
	again := exec.CommandContext(t.Context(), "/proc/self/exe", "-test.run=^"+t.Name()+"$")
	again.Env = append(os.Environ(), variable+"=1")
	output, err := again.CombinedOutput()
	if err == nil {
		t.Error("the test with the race has passed")
	}
	contains(t, string(output), "DATA RACE", "incrementWithoutALock")
}
