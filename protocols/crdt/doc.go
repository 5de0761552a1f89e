// Package crdt implements replicated data types whose replicas can be changed without
// asking each other, and that converge: counters, sets and registers. They follow Shapiro,
// Preguiça, Baquero and Zawirski, "A comprehensive study of Convergent and Commutative
// Replicated Data Types", INRIA, 2011.
//
// The types are state-based. A replica sends its whole state to another one, which merges
// it with its own. A merge is commutative, associative and idempotent. So it does not
// matter in which order states arrive, how often, or through which replicas.
//
// A [Document] has one object of each type. Each [Replica] has a copy, which its clients
// change at once, although it may be cut off from all others.
//
// # Guarantees
//
// Two replicas that have received the same updates have the same values. Updates are not
// lost and not counted twice. But replicas decide alone, so there is no guarantee that
// needs all of them: a counter can't have a limit, and a register can lose one of two
// writes that have not seen each other, or keep both.
//
// # Limitations
//
// A replica that crashes keeps the updates of its own clients. It forgets those that it had
// only merged, until another replica sends them again.
//
// The set remembers all removals, and each message has the whole document. Messages share the old
// removals in memory, and a replica merges those of another one only once. Delta-state types
// (Almeida, Shoker and Baquero, 2018) send only what has changed, as the replicas here do for
// their disks.
//
// # Files
//
// In reading order: counter.go, set.go and register.go (the types), document.go,
// replica.go, archive.go, client.go, rules.go, mistakes.go, invariants.go.
package crdt
