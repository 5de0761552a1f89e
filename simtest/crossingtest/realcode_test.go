//go:build linux && (amd64 || arm64) && (long || slow)

package crossingtest

import (
	"fmt"
	"testing"

	"seedbed.example/checkers"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/simtest/crossingtest/testdata/service"
)

func init() {
	pairsOfRealCode = []pair{
		{"acknowledged error", reliableService("notes"), 20, checkers.Violated, "durability", isService | overTCP},
		{"redirect", reliableService("form"), 20, checkers.Violated, "durability", isService},
		{"lost job", reliableService("queue"), 20, checkers.Violated, "durability", isService},
		{"panic in a repair", scrubbers, 100, checkers.Violated, "nil map", isService},
	}
}

// addServer adds one of package service.
func addServer(w *sim.World, name, which string, v variant) sim.NodeID {
	args := []string{fmt.Sprint("-broken=", v.broken), fmt.Sprint("-fields=", v.furtherFields), which}
	if v.asProgram {
		return w.Program(name, sim.Command{Package: "./testdata/service/command", Args: args})
	}
	return w.Machine(name, func() { service.Main(args) })
}

func reliableService(which string) func(*sim.World, variant) scenarios.Setup {
	return func(w *sim.World, v variant) scenarios.Setup {
		api := addServer(w, "api", which, v)
		const note = "http://api/notes/{name}"
		setup := web.Service{Create: web.Request("PUT", note, ""), Read: web.Request("GET", note, "")}.Setup(w)
		setup.Reliable, setup.Workload.Operations = []sim.NodeID{api}, toyRequests
		return setup
	}
}

func scrubbers(w *sim.World, v variant) scenarios.Setup {
	for _, name := range []string{"a", "b", "c"} {
		addServer(w, name, "scrubber", v)
	}
	return scenarios.Setup{}
}

func TestNoChangeMattersForRealCode(t *testing.T) {
	for _, p := range pairsOfRealCode {
		t.Run(p.name, func(t *testing.T) { tryChanges(t, p) })
	}
}
