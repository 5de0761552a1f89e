// Package cluster has what the bundled scenarios share: their parameters, servers, clients and checks.
package cluster

import "seedbed.example/internal/run/runner"

// General marks a scenario whose situations need parameters and faults that no single hunt has all at once.
func General(s *runner.Scenario) *runner.Scenario {
	s.SetGeneral()
	return s
}
