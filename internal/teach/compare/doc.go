// Package compare runs replicated stores of different designs in the same
// simulated cluster and measures what each design gives up.
//
// [CAP] partitions five replicas and their clients for three seconds. It counts
// the operations answered on each side, and the writes that are lost, the reads
// that are stale and the replicas that differ after the partition has healed.
// No design answers on both sides and stays linearizable (Gilbert and Lynch,
// "Brewer's conjecture and the feasibility of consistent, available,
// partition-tolerant web services", 2002).
//
// [PACELC] places three replicas in three regions, without any fault. It
// measures the latency of reads and writes, and how stale reads are. Even
// without a partition a design trades latency for consistency (Abadi,
// "Consistency tradeoffs in modern distributed database system design", 2012).
//
// [RunPolicy] runs one storage engine with different policies of compaction, and
// [RunDelivery] one message broker with different guarantees.
//
// [All] lists the comparisons, each with its text and its tables.
// The same seed gives the same tables.
package compare
