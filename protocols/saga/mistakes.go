package saga

import "seedbed.example/protocols/mistake"

// Mistakes returns the mistakes that can be planted in the rules.
func Mistakes() mistake.List[Rules] {
	return mistake.List[Rules]{
		{
			ID:      "saga.compNotIdempotent",
			Summary: "a service executes a repeated compensation again: money is created",
			Source:  "after Garcia-Molina and Salem, Sagas (SIGMOD 1987); Richardson, Microservices Patterns §4.3",
			FoundBy: []string{"compensation", "conservation"},
			Plant:   func(r *Rules) { r.CompensateOnce = false },
		},
		{
			ID:      "saga.compLost",
			Summary: "the orchestrator keeps the progress of its sagas in memory only: after a crash they are neither finished nor compensated",
			Source:  "after Garcia-Molina and Salem, Sagas (SIGMOD 1987): the log of a saga is durable",
			FoundBy: []string{"compensation", "effects", "always"},
			Needs:   []mistake.Setting{{Parameter: "faults", Value: "crash"}},
			Plant:   func(r *Rules) { r.SaveProgress = false },
		},
		{
			ID:      "saga.compOvertakes",
			Summary: "a compensation that arrives before its transaction leaves no tombstone: the transaction is executed later, for a saga that has ended",
			Source:  "apache/incubator-seata#3545 (TCC: idempotence, and cancel before try)",
			FoundBy: []string{"compensation", "effects"},
			Plant:   func(r *Rules) { r.LeaveTombstone = false },
		},
		{
			ID:      "saga.dirtyRead",
			Summary: "a service releases money and goods before the saga can no longer be compensated: another saga uses them, and the compensation overdraws an account",
			Source:  "Frank and Zahle, Semantic ACID properties in multidatabases using remote procedure calls and update propagations (1998); Richardson, Microservices Patterns §4.3",
			FoundBy: []string{"always"},
			Plant:   func(r *Rules) { r.SemanticLock = false },
		},
	}
}
