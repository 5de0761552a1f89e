package builtin

import (
	"seedbed.example/internal/bundled/raftscenario"
	"seedbed.example/scenarios"
)

// Raft returns the scenario of a replicated key-value store on Raft.
func Raft() *scenarios.Scenario { return raftscenario.New() }
