package builtin

import "seedbed.example/scenarios"

// All returns every bundled scenario.
func All() []*scenarios.Scenario {
	return []*scenarios.Scenario{
		Raft(), Paxos(), PrimaryBackup(), Quorum(), Dynamo(), CRDT(), Partition(), Transaction(), LSM(), Outbox(), Delivery(), Saga(), Lock(), Service(),
	}
}

// Find returns the bundled scenario with this ID.
func Find(id string) (*scenarios.Scenario, error) { return scenarios.Find(All(), id) }
