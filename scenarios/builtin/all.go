package builtin

import (
	"seedbed.example/internal/base/friend"
	"seedbed.example/scenarios"
)

// All returns every bundled scenario.
func All() []*scenarios.Scenario {
	return []*scenarios.Scenario{
		Raft(), Paxos(), PrimaryBackup(), Quorum(), Dynamo(), CRDT(), Partition(), Transaction(), LSM(), Outbox(), Delivery(), Saga(), Lock(), Service(),
	}
}

// Find returns the bundled scenario with this ID.
func Find(id string) (*scenarios.Scenario, error) { return scenarios.Find(All(), id) }

// general marks a scenario whose situations need parameters and faults that no single hunt has all at once.
func general(s *scenarios.Scenario) *scenarios.Scenario {
	friend.Of(s).SetGeneral()
	return s
}
