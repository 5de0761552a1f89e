package log

import (
	"fmt"
	"slices"
)

// An Entry is a value in the log, and the term in which a leader added it.
type Entry struct {
	Term  int
	Value string
}

func (e Entry) String() string { return fmt.Sprintf("%s (term %d)", e.Value, e.Term) }

// A Log is the entries that a server has on its disk.
type Log []Entry

// lastTerm returns the term of the last of the first n entries, or 0 if n is 0.
func (l Log) lastTerm(n int) int {
	if n == 0 {
		return 0
	}
	return l[n-1].Term
}

// allows reports whether a server with this log may vote for a candidate. The candidate's log has n entries, and term is that of the last one.
func (l Log) allows(n, term int) bool {
	return n >= len(l)
}

// merge is called when a server with this log has received entries from a leader, and returns its new log. The leader has n entries
// before these, and term is that of entry n. If merge returns false, the leader tries again with earlier entries.
func (l Log) merge(n, term int, entries []Entry) (Log, bool) {
	if n > len(l) {
		return l, false
	}
	return append(l[:n], entries...), true
}

// committed returns how many entries of this log are committed. It is the log of the leader of a term, and stored is how many of its entries each
// server has.
func (l Log) committed(stored []int, term int) int {
	slices.Sort(stored)
	return stored[(len(stored)-1)/2] // most servers have these
}
