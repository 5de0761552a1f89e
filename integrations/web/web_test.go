// Package web tests releases of public services with the workload of seedbed.example/scenarios/web. The results are in
// docs/measurements/real-software.md.
package web

import (
	"testing"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/web"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// A service is a server and the calls of its clients, which reach it by the name host.
type service struct {
	host    string
	command sim.Command
	needs   func(*sim.World, sim.Command) // adds other servers, unless it is nil
	calls   web.Service

	// promises adds what the service promises besides durability. That changes the requests of a run, so a saved
	// failure is repeated with them only if it was found with them.
	promises func(*web.Service)
}

func (s service) withPromises() service {
	s.promises(&s.calls)
	return s
}

// inCloud is for services that make connections of their own.
func inCloud(world simtest.World) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		setup := world(w)
		setup.Faults = "cloud"
		return setup
	}
}

func (s service) world(w *sim.World) scenarios.Setup {
	if s.needs != nil {
		s.needs(w, s.command)
	}
	w.Program(s.host, s.command)
	return s.calls.Setup(w)
}

func TestFailuresRemain(t *testing.T) {
	released.KnownFailures(t, alertmanager().world, "alertmanager-*")
	released.KnownFailures(t, caddy().world, "caddy-*")
	released.KnownFailures(t, inbucket().world, "inbucket-*")
	released.KnownFailures(t, inCloud(miniflux().withPromises().world), "miniflux-*")
	released.KnownFailures(t, pushgateway().world, "pushgateway-*")
	released.KnownFailures(t, vlagentWorld, "vlagent-*")
}
