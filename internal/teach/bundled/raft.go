package bundled

import (
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/teach/bundled/raftscenario"
)

// Raft returns the scenario of a replicated key-value store on Raft.
func Raft() *runner.Scenario { return raftscenario.New() }
