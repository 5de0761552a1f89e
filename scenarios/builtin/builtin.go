package builtin

import (
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled"
	"seedbed.example/scenarios"
)

// All returns the bundled scenarios.
func All() []*scenarios.Scenario {
	var all []*scenarios.Scenario
	for _, s := range bundled.All() {
		all = append(all, wrap(s))
	}
	return all
}

// Raft returns the scenario of a replicated key-value store on Raft.
func Raft() *scenarios.Scenario { return wrap(bundled.Raft()) }

func wrap(s *runner.Scenario) *scenarios.Scenario { return runner.Wrap(s).(*scenarios.Scenario) }
