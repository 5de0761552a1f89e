package bundled

import (
	"seedbed.example/internal/bundled/raftscenario"
	"seedbed.example/internal/runner"
)

// Raft returns the scenario of a replicated key-value store on Raft.
func Raft() *runner.Scenario { return raftscenario.New() }
