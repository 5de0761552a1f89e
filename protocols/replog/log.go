package replog

import (
	"fmt"
	"slices"
)

// A Log is a log in memory. It starts after the entries that a snapshot has
// replaced. Messages may contain slices of it, so entries are never overwritten in
// place.
type Log struct {
	base       Position // of the last entry that a snapshot has replaced
	baseDigest uint64
	entries    []Entry // entries[0].Index == base.Index+1
}

// NewLog returns a log with these entries, which must have the indices 1, 2, ...
func NewLog(entries ...Entry) *Log {
	l := &Log{}
	for _, e := range entries {
		l.append(e)
	}
	return l
}

// Base returns the position of the last entry that a snapshot has replaced, or
// the zero Position.
func (l *Log) Base() Position { return l.base }

// Last returns the position of the last entry.
func (l *Log) Last() Position {
	if len(l.entries) == 0 {
		return l.base
	}
	return l.entries[len(l.entries)-1].Position()
}

// String returns the range of entries: 5..7@3 for index 5 to index 7, which has
// term 3.
func (l *Log) String() string {
	switch last := l.Last(); {
	case last == Position{}:
		return "empty"
	case last == l.base:
		return fmt.Sprintf("empty after %v", last)
	default:
		return fmt.Sprintf("%d..%v", l.base.Index+1, last)
	}
}

// LastIndex returns the index at which the log ends.
func (l *Log) LastIndex() uint64 { return l.base.Index + uint64(len(l.entries)) }

// At returns the entry at index, which must be in the log.
func (l *Log) At(index uint64) *Entry { return &l.entries[index-l.base.Index-1] }

// Term returns the term of the entry at index, and whether it is known.
func (l *Log) Term(index uint64) (uint64, bool) {
	switch {
	case index == l.base.Index:
		return l.base.Term, true
	case index < l.base.Index || index > l.LastIndex():
		return 0, false
	default:
		return l.At(index).Term, true
	}
}

// Digest returns the digest of the log up to index, and whether it is known.
func (l *Log) Digest(index uint64) (uint64, bool) {
	switch {
	case index == l.base.Index:
		return l.baseDigest, true
	case index < l.base.Index || index > l.LastIndex():
		return 0, false
	default:
		return l.At(index).digest, true
	}
}

// Has reports whether the log has an entry at p, or starts right after it. It is
// then equal up to p to all other logs that have an entry at p.
func (l *Log) Has(p Position) bool {
	term, known := l.Term(p.Index)
	return known && term == p.Term
}

// Entries returns all entries. The caller must not change them.
func (l *Log) Entries() []Entry { return l.entries[:len(l.entries):len(l.entries)] }

// After returns at most limit entries after index. The caller must not change
// them.
func (l *Log) After(index uint64, limit int) []Entry {
	if index >= l.LastIndex() {
		return nil
	}
	start := int(index - l.base.Index)
	end := min(start+limit, len(l.entries))
	return l.entries[start:end:end]
}

// EndOf returns the position of the last entry whose index and term are both not
// greater than those of p. Another log that ends at p can be equal to this one at
// most up to there. If a snapshot has replaced that entry, EndOf returns the base
// and false.
func (l *Log) EndOf(p Position) (end Position, known bool) {
	for index := min(p.Index, l.LastIndex()); ; index-- {
		term, known := l.Term(index)
		if !known {
			return l.base, false
		}
		if term <= p.Term {
			return Position{term, index}, true
		}
	}
}

// FirstOfTerm returns the index of the first entry in the log with the same term
// as the entry at index.
func (l *Log) FirstOfTerm(index uint64) uint64 {
	term, _ := l.Term(index)
	for index > l.base.Index+1 {
		if before, _ := l.Term(index - 1); before != term {
			break
		}
		index--
	}
	return index
}

// LastOfTerm returns the index of the last entry of a term, or 0 if there is none.
func (l *Log) LastOfTerm(term uint64) uint64 {
	if end, _ := l.EndOf(Position{term, l.LastIndex()}); end.Term == term {
		return end.Index
	}
	return 0
}

// append appends e, which must have the next index.
func (l *Log) append(e Entry) *Entry {
	before, _ := l.Digest(l.LastIndex())
	e.digest = e.chain(before)
	l.entries = append(l.entries, e)
	return &l.entries[len(l.entries)-1]
}

// truncate deletes all entries after index. Later appends copy the entries to new
// memory, because messages may still use the old.
func (l *Log) truncate(index uint64) {
	keep := index - l.base.Index
	l.entries = l.entries[:keep:keep]
}

// compact deletes the entries up to p. If the log has no entry at p, it deletes
// all entries.
func (l *Log) compact(p Position, digest uint64) {
	var rest []Entry
	if l.Has(p) {
		rest = slices.Clone(l.entries[p.Index-l.base.Index:])
	}
	*l = Log{base: p, baseDigest: digest, entries: rest}
}
