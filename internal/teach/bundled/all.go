// Package bundled has the scenarios of the bundled protocols. Package builtin is its face for users.
package bundled

import "seedbed.example/internal/run/runner"

// All returns every bundled scenario.
func All() []*runner.Scenario {
	return []*runner.Scenario{
		Raft(), Paxos(), PrimaryBackup(), Quorum(), Dynamo(), CRDT(), Partition(), Transaction(), LSM(), Outbox(), Delivery(), Saga(), Lock(), Service(),
	}
}

// Find returns the bundled scenario with this ID.
func Find(id string) (*runner.Scenario, error) { return runner.Find(All(), id) }
