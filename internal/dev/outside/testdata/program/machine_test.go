package main_test

import (
	"os"
	"os/exec"
	"os/user"
	"sync"
	"testing"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func test(t *testing.T, main func()) {
	simtest.Run(t, 1, func(w *sim.World) scenarios.Setup {
		w.Machine("server", main)
		return scenarios.Setup{Faults: "calm"}
	})
}

var starts int

func TestHolds(t *testing.T) {
	test(t, func() { starts++ })
	if starts != 0 {
		t.Error("the machine has no variables of its own")
	}
}

func TestFails(t *testing.T) {
	test(t, func() {
		time.Sleep(time.Second) // a panic at the very start would be a mistake in the set-up
		panic("on purpose")
	})
}

func TestChangesItsProcess(t *testing.T) {
	if _, err := os.Stat("machine_test.go"); err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	t.Setenv("HOME", "/nonexistent")
	t.Setenv("PATH", "")
	t.Setenv("GOFLAGS", "-nonsense")
	os.Args = []string{"server", "-test.run=^$"}
	TestFails(t)
}

func TestUser(t *testing.T) {
	test(t, func() {
		user.Current()
		panic("after the lookup")
	})
}

func TestStopsInASharedOnce(t *testing.T) {
	var once sync.Once
	world := scenarios.New("once", func(w *sim.World) scenarios.Setup {
		w.Machine("server", func() { once.Do(func() { exec.Command("/dev/null").Run() }) })
		return scenarios.Setup{Faults: "calm"}
	})
	if result, err := world.Run(t.Context(), scenarios.Config{}); err != nil {
		t.Fatal(err)
	} else if result.Reason != "" {
		t.Error(result.Reason)
	}
}

func TestPlain(t *testing.T) {}
