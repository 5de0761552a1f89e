package faults

import (
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/sim"
)

// Faults and styles never ask what a server is. While a plan is drawn, they ask the [Shape] what the servers can do. When a
// fault is injected, it asks for the part of a server on which it acts.

// These are the values of [generator.needs] and [style.fits].
func hasConnections(s Shape) bool { return s.Connections }
func hasSystemCalls(s Shape) bool { return s.SystemCalls }
func hasThreads(s Shape) bool     { return s.Threads }
func hasVersions(s Shape) bool    { return len(s.having(0)) > 0 }
func hasUpgrades(s Shape) bool    { return len(s.having(1)) > 0 }
func hasDatabases(s Shape) bool   { return len(s.Databases) > 0 }
func hasAPI(s Shape) bool         { return len(s.APIs) > 0 }
func hasActions(s Shape) bool     { return len(s.Actions) > 0 }
func hasClients(s Shape) bool     { return len(s.Clients) > 0 }

// partsOf returns the parts that a server has now.
func (in *Injector) partsOf(node sim.NodeID) ability.Parts { return ability.PartsOf(in.world, node) }

// atPart injects a fault into one of the [ability.Parts] of a server. It has no effect if the part is nil.
func atPart[Part comparable](part Part, inject func(Part) (heal func())) (heal func()) {
	var missing Part
	if part == missing {
		return func() {}
	}
	return inject(part)
}

// useNameServer prepares a fault of the name or the address of a server.
func (in *Injector) useNameServer(node sim.NodeID) {
	name := in.partsOf(node).Name
	if name != nil {
		name.UseNameServer()
	}
}
