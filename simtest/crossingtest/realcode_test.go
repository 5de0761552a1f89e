//go:build linux && (amd64 || arm64) && (long || slow)

package crossingtest

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"sync"
	"syscall"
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
		{"probed deadlock", probedDeadlock, 20, checkers.Violated, "durability", 0},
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

// probedDeadlock saves its notes when it is stopped, and promises no more. A deadlock keeps it from that, and its probe ends it.
func probedDeadlock(w *sim.World, v variant) scenarios.Setup {
	var saved []string
	serve := func() {
		var mu sync.Mutex
		notes := slices.Clone(saved)
		stop := make(chan os.Signal, 1)
		signal.Notify(stop, syscall.SIGTERM)
		go http.ListenAndServe(":80", http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
			mu.Lock()
			if r.Method == "PUT" && v.broken && len(notes) == len(saved)+toyRequests-1 {
				return
			}
			defer mu.Unlock()
			if r.Method == "PUT" {
				notes = append(notes, r.URL.Path)
			}
			fmt.Fprint(out, notes)
		}))
		<-stop
		mu.Lock()
		saved = notes
	}
	probe := func(_ context.Context, host string) error {
		_, err := web.Request("GET", "http://"+host, "")(http.DefaultClient, web.Thing{})
		return err
	}
	w.MachineWith("api", serve, sim.Command{Probe: probe})
	calls := web.Service{Create: web.Request("PUT", "http://api/{name}", ""), List: web.Request("GET", "http://api/", ""), Survives: "stop"}
	setup := calls.Setup(w)
	setup.Workload.Operations, setup.Rest = toyRequests, -1
	return setup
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

func TestIdleAdditionCuresNoFailureOfRealCode(t *testing.T) {
	for _, p := range pairsOfRealCode {
		t.Run(p.name, func(t *testing.T) { tryAdditions(t, p) })
	}
}
