package builtin

import (
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/scenarios"
)

// All returns the bundled scenarios.
func All() []*scenarios.Scenario {
	var all []*scenarios.Scenario
	for _, s := range bundled.All() {
		all = append(all, scenarios.Of(s))
	}
	return all
}

// Raft returns the scenario of a replicated key-value store on Raft.
func Raft() *scenarios.Scenario { return scenarios.Of(bundled.Raft()) }
