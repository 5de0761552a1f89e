//go:build !linux || !(amd64 || arm64)

package machinetest

import (
	"runtime"
	"strings"
	"testing"

	"seedbed.example/internal/run/runner"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// On Linux, GOARCH=386 runs this test.
func TestMachinesAreRefusedWhereTheyCannotRun(t *testing.T) {
	for name, add := range map[string]func(w *sim.World){
		"Machine":     func(w *sim.World) { w.Machine("server", func() {}) },
		"Process.Run": func(w *sim.World) { w.Go("client", func(p *sim.Process) { p.Run(func() {}) }) },
	} {
		_, err := runner.Unwrap(scenarios.New(name, func(w *sim.World) scenarios.Setup {
			add(w)
			return scenarios.Setup{Faults: "calm"}
		})).Run(t.Context(), runner.Config{})
		want := "need Linux on amd64 or arm64, and this is " + runtime.GOOS + "/" + runtime.GOARCH
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "simtest -container") {
			t.Errorf("%s: got the error %v, want %q and a command for a container", name, err, want)
		}
	}
}
