// Package transaction implements transactions that read and append to lists in several shards. They are atomic, durable
// and strict serializable.
//
// A client sends all reads and appends of a transaction to a [Coordinator]. This executes them by two-phase commit (Gray, "Notes on Data Base
// Operating Systems", 1978): each [Shard] with one of the lists executes its part, makes them durable, and votes. If all have
// voted yes, the transaction is committed. The coordinator and the shards use presumed abort, which R* has
// introduced (Mohan, Lindsay and Obermarck, "Transaction Management in the R* Distributed Database Management System", 1986):
//
//   - A commit is a record in the log of the coordinator. It stays until all shards have acknowledged the decision.
//   - An abort needs no record. A coordinator that does not know a transaction answers that it was aborted.
//   - A shard that has voted yes, and learns no decision, asks for it. Until it is answered, it is in doubt: it can neither
//     commit nor abort, and keeps its locks.
//
// While a coordinator is down, its transactions keep their locks. With [Options.Paxos], Paxos Commit (Gray and Lamport, "Consensus on
// Transaction Commit", 2006) replaces its log: a majority of the coordinators knows the votes, and each of them can end any transaction.
//
// Transactions are isolated by strict two-phase locking. Of two that would wait for each other, the younger one is aborted
// (wound-wait: Rosenkrantz, Stearns and Lewis, "System Level Concurrency Control for Distributed Database Systems", 1978).
// [Rules.Isolate] weakens the isolation, as databases offer it.
//
// # Limitations
//
// A transaction does not depend on what it reads, since the client sends all its reads and appends at once. So a shard executes them when it
// is asked to prepare, and R*'s optimization for shards that only read is not possible: their locks must last until all others
// have theirs. The shards are fixed. The acceptors of Paxos Commit remember all
// transactions.
//
// # Files
//
// In reading order: messages.go, coordinator.go and participant.go (two-phase commit), shard.go and locks.go (isolation), rules.go,
// levels.go (weaker isolation), mistakes.go, journal.go, decisions.go and store.go (the logs), client.go, acceptor.go and
// leader.go (Paxos Commit). The traces under testdata show the protocol step by step.
package transaction
