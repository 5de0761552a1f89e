// Package isolation finds out which isolation level the transactions of a history have.
//
// [Check] is the check of a scenario or test, in one line:
//
//	Check: isolation.Check(w.History(), isolation.StrictSerializable),
//
// [Judge] returns everything that can be said about a history: which levels hold, and the anomalies that
// exclude others. Transactions are operations with the function [history.Txn]. They read
// and write registers, or read and append to lists. No two may write the same value to
// a register, or append the same element to a list. Lists show more: a read of [1 2 3] tells in
// which order three transactions came.
//
// [JudgeContext] can be stopped, and takes initial values.
//
// # How it works
//
// As Elle does (Kingsbury and Alvaro, "Elle: inferring isolation anomalies from experimental observations", 2020), it finds
// out which transaction must have come before which, and why:
//
//	ww  it wrote what the other one replaced
//	wr  it wrote what the other one read
//	rw  it read what the other one replaced
//
// Levels with an order also have edges from each transaction to those that its client called later, and to those that were called
// after it had returned. A cycle is an anomaly. Its class says which levels exclude it (Adya, "Weak consistency", 1999):
//
//	G0             only ww                                read uncommitted
//	G1c            ww and wr                              read committed
//	G-single       one rw                                 parallel snapshot isolation
//	G-nonadjacent  several rw, but never two in a row     snapshot isolation
//	G2-item        any                                    serializable
//
// A name ends with -process if the cycle needs the order of a client's transactions, and with -realtime if it needs that of
// real time. Then the levels are strong snapshot isolation, strict serializable, and their variants for sessions.
//
// Other anomalies are no cycles: an aborted read (G1a), an intermediate read (G1b), a garbage read, duplicate elements,
// incompatible orders, an internal inconsistency, a lost update.
//
// Without an anomaly, a level may still not hold: the order of writes to registers is not visible. So package isolation then
// searches for an order of all transactions that the level allows. If it finds one, the level holds. If there is none, it is violated, and if
// the search takes too long, the level is unknown. The search is limited in work, not in time, so each machine finds the same.
//
// Read atomic and causal consistency need no search. What a transaction sees follows from what it read, and the
// order of writes from that. Their anomalies are the fractured read and the causality violation.
//
// Read uncommitted needs the order of writes. For registers it assumes, as Maelstrom does, that a write replaces what its
// transaction has read before. Its variants with an order, those of read committed, and monotonic atomic view hold if their
// edges have no cycle. Cursor stability and prefix consistency hold if a history that is derived from this one is
// serializable.
//
// A transaction of unknown outcome is committed if something that it wrote was read. Otherwise it has no effect.
package isolation
