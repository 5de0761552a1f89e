package isolation

// A Level is an isolation level of transactions. A level holds if the answers of all transactions
// are possible in a database that has it.
type Level uint8

// The levels. Their values say nothing about their strength: see [Level.Implies].
const (
	ReadUncommitted Level = iota
	ReadCommitted
	ParallelSnapshotIsolation // Sovran, Power, Aguilera and Li, "Transactional storage for geo-replicated systems", 2011
	SnapshotIsolation
	StrongSessionSnapshotIsolation
	StrongSnapshotIsolation
	Serializable
	StrongSessionSerializable
	StrictSerializable

	// RepeatableRead is Adya's PL-2.99. It differs from Serializable only in reads by a predicate, which histories
	// don't have, so both have the same verdict. PostgreSQL's level of this name is SnapshotIsolation.
	RepeatableRead
	// ReadAtomic is that of Cerone, Bernardi and Gotsman, "A framework for transactional consistency models with
	// atomic visibility", 2015. It requires nothing of the order of a client's transactions.
	ReadAtomic
	// CausalCerone is the causal consistency of the same paper, by the name that Elle has for it.
	CausalCerone
	// Causal is CausalCerone in which a transaction also sees the earlier ones of its client (Biswas and Enea,
	// "On the complexity of checking transactional consistency", 2019).
	Causal

	// MonotonicAtomicView is that of Bailis et al., "Highly available transactions: virtues and limitations", 2013.
	MonotonicAtomicView
	// CursorStability is Adya's PL-CS. As in Elle, every read counts as one through a cursor.
	CursorStability
	// ConsistentView is Adya's PL-2+, which excludes G-single. It has the same verdict as ParallelSnapshotIsolation.
	ConsistentView
	// Prefix is the prefix consistency of Cerone, Bernardi and Gotsman: SnapshotIsolation that allows lost updates.
	Prefix

	// These four are Elle's. They order the commits, and still allow reads to be stale.
	StrongSessionReadUncommitted
	StrongReadUncommitted
	StrongSessionReadCommitted
	StrongReadCommitted
)

// mainLevels are those that [Result.Strongest] chooses from by default, each after those that it implies.
var mainLevels = []Level{
	ReadUncommitted, ReadCommitted, ParallelSnapshotIsolation, SnapshotIsolation, StrongSessionSnapshotIsolation,
	StrongSnapshotIsolation, Serializable, StrongSessionSerializable, StrictSerializable,
}

// A tier is a set of levels. A report about a level leaves out those of later tiers, which few users know.
type tier uint8

const (
	mainTier tier = iota
	causalTier
	lastTier
)

func (l Level) tier() tier {
	switch {
	case l <= StrictSerializable:
		return mainTier
	case l <= Causal:
		return causalTier
	default:
		return lastTier
	}
}

func (l Level) isMain() bool { return l.tier() == mainTier }

var levels = [...]struct {
	name    string
	implies []Level
	summary string
}{
	ReadUncommitted: {"read uncommitted", nil,
		"the writes of two transactions do not interleave"},
	ReadCommitted: {"read committed", []Level{ReadUncommitted},
		"transactions read only what was committed"},
	StrongSessionReadUncommitted: {"strong session read uncommitted", []Level{ReadUncommitted},
		"read uncommitted, and the writes of a client are in the order of its calls"},
	StrongReadUncommitted: {"strong read uncommitted", []Level{StrongSessionReadUncommitted},
		"the same, and writes follow those of all transactions that had returned"},
	StrongSessionReadCommitted: {"strong session read committed", []Level{ReadCommitted, StrongSessionReadUncommitted},
		"read committed, and a client's transactions commit in the order of their calls; reads may be stale"},
	StrongReadCommitted: {"strong read committed", []Level{StrongSessionReadCommitted, StrongReadUncommitted},
		"the same, and each commits between its call and its return"},
	CursorStability: {"cursor stability", []Level{ReadCommitted},
		"read committed, and nobody changes a key between a transaction's read of it and its write"},
	MonotonicAtomicView: {"monotonic atomic view", []Level{ReadCommitted},
		"read committed, and once a transaction has seen a write of another one, it sees all of them"},
	ConsistentView: {"consistent view", []Level{CursorStability, MonotonicAtomicView},
		"a transaction misses nothing of those that it depends on (PL-2+), as in parallel snapshot isolation"},
	Prefix: {"prefix", []Level{CausalCerone},
		"a transaction reads the state at one moment, but concurrent writers of a key may both commit"},
	ReadAtomic: {"read atomic", []Level{MonotonicAtomicView},
		"a transaction sees all writes of another one, or none"},
	CausalCerone: {"causal cerone", []Level{ReadAtomic},
		"the same, and it sees all that those it sees had seen"},
	Causal: {"causal", []Level{CausalCerone, StrongSessionReadCommitted},
		"the same, and it sees the client's earlier transactions"},
	ParallelSnapshotIsolation: {"parallel snapshot isolation", []Level{CausalCerone, ConsistentView},
		"a transaction reads from a snapshot, and of two concurrent writers of a key one aborts; snapshots may disagree about the order of others"},
	SnapshotIsolation: {"snapshot isolation", []Level{ParallelSnapshotIsolation, Prefix},
		"the same, and each snapshot is the state at one moment"},
	StrongSessionSnapshotIsolation: {"strong session snapshot isolation", []Level{SnapshotIsolation, Causal},
		"the same, and snapshots include the client's earlier transactions"},
	StrongSnapshotIsolation: {"strong snapshot isolation", []Level{StrongSessionSnapshotIsolation, StrongReadCommitted},
		"the same, and snapshots include all transactions that had returned"},
	RepeatableRead: {"repeatable read", []Level{CursorStability, MonotonicAtomicView},
		"serializable except for phantoms (PL-2.99); PostgreSQL's level of this name is snapshot isolation"},
	Serializable: {"serializable", []Level{SnapshotIsolation, RepeatableRead},
		"transactions take effect one after the other"},
	StrongSessionSerializable: {"strong session serializable", []Level{Serializable, StrongSessionSnapshotIsolation},
		"the same, and those of a client in the order of their calls"},
	StrictSerializable: {"strict serializable", []Level{StrongSessionSerializable, StrongSnapshotIsolation},
		"the same, and each between its call and its return"},
}

// AllLevels returns all levels, each after those that it implies.
func AllLevels() []Level {
	return []Level{
		ReadUncommitted, ReadCommitted,
		StrongSessionReadUncommitted, StrongReadUncommitted, StrongSessionReadCommitted, StrongReadCommitted,
		CursorStability, MonotonicAtomicView, ReadAtomic, CausalCerone, Causal, Prefix, ConsistentView,
		ParallelSnapshotIsolation, SnapshotIsolation, StrongSessionSnapshotIsolation, StrongSnapshotIsolation,
		RepeatableRead, Serializable, StrongSessionSerializable, StrictSerializable,
	}
}

// String returns the name of the level, such as "snapshot isolation".
func (l Level) String() string { return levels[l].name }

// Summary says what the level promises.
func (l Level) Summary() string { return levels[l].summary }

// Implies reports whether every history that has the level l also has the level weaker.
func (l Level) Implies(weaker Level) bool { return implied[l]>>weaker&1 == 1 }

// implied has, for each level, a bit for each level that it implies. A check asks for that hundreds of times.
var implied = func() (sets [len(levels)]uint32) {
	for _, l := range AllLevels() {
		sets[l] = 1 << l
		for _, weaker := range levels[l].implies {
			sets[l] |= sets[weaker]
		}
	}
	return sets
}()

// order returns the order of transactions that a level requires.
func (l Level) order() order {
	switch l {
	case StrongSessionReadUncommitted, StrongSessionReadCommitted, StrongSessionSnapshotIsolation, StrongSessionSerializable:
		return sessionOrder
	case StrongReadUncommitted, StrongReadCommitted, StrongSnapshotIsolation, StrictSerializable:
		return realtimeOrder
	default:
		return anyOrder
	}
}

func (l Level) isSerial() bool { return l.Implies(Serializable) }
