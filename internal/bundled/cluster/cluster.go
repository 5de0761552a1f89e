// Package cluster has what the bundled scenarios share: their parameters, servers, clients and checks.
package cluster

import (
	"seedbed.example/internal/base/friend"
	"seedbed.example/scenarios"
)

// General marks a scenario whose situations need parameters and faults that no single hunt has all at once.
func General(s *scenarios.Scenario) *scenarios.Scenario {
	friend.Of(s).SetGeneral()
	return s
}
