// Package checkers decides whether a recorded run was correct.
//
// Some checkers examine a [history.History], the operations of clients:
//
//   - [Linearizable] checks it against a model of package models. This is the
//     strongest check.
//   - Package porcupinecheck does that for the models and histories of Porcupine.
//   - Package isolation finds the isolation level of transactions.
//   - Package workload checks the properties of Jepsen's counters, sets, queues, banks and logs.
//   - [Durable] finds acknowledged writes that were lost.
//   - [Sessions] finds violations of session guarantees, and [MeasureStaleness]
//     measures how far reads are behind, for stores that may return old values.
//   - [Written] finds values that were never written.
//
// Others examine records that the caller collects from a protocol: [Agreement]
// for consensus, [Converged] for replicas, [Conserved] for amounts,
// [AllOrCompensated] for sagas, and [Effects] for effects outside the system.
//
// A checker returns the violations that it found. Each has a message for people
// and, if it is about operations, a [Counterexample]. If a checker uses up its
// budget, its verdict is unknown, never holds.
//
// If the written values differ, the linearizability of registers, keys and lists is decided
// in nearly linear time (Gibbons and Korach). A register with few values is decided by a sweep
// over its history (Lowe). Otherwise Porcupine (Athalye) decides, after a
// faster greedy search, or for models of your own a search that knows nothing about the
// operations. With [LinearizableInSteps] no limit is one of real time, so the same
// history gives the same verdict and the same message on every machine.
package checkers
