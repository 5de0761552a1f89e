//go:build linux && (amd64 || arm64) && (long || slow) && race

package machinetest

import (
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func incrementWithoutALock() {
	var group sync.WaitGroup
	count := 0
	for range 2 {
		group.Go(func() { count++ })
	}
	group.Wait()
}

func setZoneWhileReadingTheClock() {
	var group sync.WaitGroup
	group.Go(func() { time.Local = time.UTC })
	group.Go(func() { time.Now() })
	group.Wait()
}

// The other tests show that the detector reports no false races. It must still find real ones.
func TestDataRaceOfAMachineIsReported(t *testing.T) {
	const variable = "MACHINETEST_RACES"
	if os.Getenv(variable) != "" {
		printed(t, incrementWithoutALock)
		printed(t, setZoneWhileReadingTheClock)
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
	contains(t, string(output), "DATA RACE", "incrementWithoutALock", "setZoneWhileReadingTheClock")
}

// A search reads the real clock, and with it time.Local, while machines run. A false race would fail this test.
func TestSettingTheZoneIsNoRaceWithTheSearch(t *testing.T) {
	simtest.Run(t, 50, func(w *sim.World) scenarios.Setup {
		w.Machine("server", func() {
			time.Local = time.UTC
			for range time.Tick(50 * time.Millisecond) {
				if time.Now().Location() != time.UTC {
					panic("the clock is in another zone")
				}
			}
		})
		return scenarios.Setup{Faults: "crash"}
	})
}
