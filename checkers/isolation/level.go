package isolation

import (
	"slices"
	"strings"
)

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
)

// mainLevels are those that [Result.Strongest] chooses from by default, each after those that it implies.
var mainLevels = []Level{
	ReadUncommitted, ReadCommitted, ParallelSnapshotIsolation, SnapshotIsolation, StrongSessionSnapshotIsolation,
	StrongSnapshotIsolation, Serializable, StrongSessionSerializable, StrictSerializable,
}

func (l Level) isMain() bool { return l <= StrictSerializable }

var levels = [...]struct {
	name    string
	implies []Level
	summary string
}{
	ReadUncommitted: {"read uncommitted", nil,
		"the writes of two transactions do not interleave"},
	ReadCommitted: {"read committed", []Level{ReadUncommitted},
		"transactions read only what was committed"},
	ReadAtomic: {"read atomic", []Level{ReadCommitted},
		"a transaction sees all writes of another one, or none"},
	CausalCerone: {"causal cerone", []Level{ReadAtomic},
		"the same, and it sees all that those it sees had seen"},
	Causal: {"causal", []Level{CausalCerone},
		"the same, and it sees the client's earlier transactions"},
	ParallelSnapshotIsolation: {"parallel snapshot isolation", []Level{CausalCerone},
		"a transaction reads from a snapshot, and of two concurrent writers of a key one aborts; snapshots may disagree about the order of others"},
	SnapshotIsolation: {"snapshot isolation", []Level{ParallelSnapshotIsolation},
		"the same, and each snapshot is the state at one moment"},
	StrongSessionSnapshotIsolation: {"strong session snapshot isolation", []Level{SnapshotIsolation, Causal},
		"the same, and snapshots include the client's earlier transactions"},
	StrongSnapshotIsolation: {"strong snapshot isolation", []Level{StrongSessionSnapshotIsolation},
		"the same, and snapshots include all transactions that had returned"},
	RepeatableRead: {"repeatable read", []Level{ReadCommitted},
		"serializable except for phantoms (PL-2.99); PostgreSQL's level of this name is snapshot isolation"},
	Serializable: {"serializable", []Level{SnapshotIsolation, RepeatableRead},
		"transactions take effect one after the other"},
	StrongSessionSerializable: {"strong session serializable", []Level{Serializable, StrongSessionSnapshotIsolation},
		"the same, and those of a client in the order of their calls"},
	StrictSerializable: {"strict serializable", []Level{StrongSessionSerializable, StrongSnapshotIsolation},
		"the same, and each between its call and its return"},
}

// Levels returns the main levels, from [ReadUncommitted] to [StrictSerializable]. Each is at the index of its value,
// and after those that it implies.
func Levels() []Level { return slices.Clone(mainLevels) }

// AllLevels returns these and [RepeatableRead], [ReadAtomic], [CausalCerone] and [Causal], each after those that it
// implies.
func AllLevels() []Level {
	return []Level{
		ReadUncommitted, ReadCommitted, ReadAtomic, CausalCerone, Causal, ParallelSnapshotIsolation,
		SnapshotIsolation, StrongSessionSnapshotIsolation, StrongSnapshotIsolation, RepeatableRead, Serializable,
		StrongSessionSerializable, StrictSerializable,
	}
}

// String returns the name of the level, such as "snapshot isolation".
func (l Level) String() string { return levels[l].name }

// Summary says what the level promises.
func (l Level) Summary() string { return levels[l].summary }

// otherNames are those that Adya and Elle have for levels, as [Find] normalizes them.
var otherNames = map[string]Level{
	"pl 1": ReadUncommitted, "pl 2": ReadCommitted, "pl 2.99": RepeatableRead, "pl si": SnapshotIsolation,
	"pl 3": Serializable, "conflict serializable": Serializable,
	"pl ss": StrictSerializable, "strong serializable": StrictSerializable,
}

// Find returns the level with a name, in upper or lower case. Hyphens or underscores may replace the spaces.
// It also knows the spellings of Elle, such as :strong-serializable and PL-2.99.
func Find(name string) (Level, bool) {
	name = strings.NewReplacer("-", " ", "_", " ").Replace(strings.ToLower(strings.TrimPrefix(name, ":")))
	for _, l := range AllLevels() {
		if l.String() == name {
			return l, true
		}
	}
	l, ok := otherNames[name]
	return l, ok
}

// Implies reports whether every history that has the level l also has the level weaker.
func (l Level) Implies(weaker Level) bool {
	return l == weaker || slices.ContainsFunc(levels[l].implies, func(m Level) bool { return m.Implies(weaker) })
}
