package checkers

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
	"seedbed.example/sim/history"
)

// Staleness measures how far reads are behind the latest write. It is not a
// verdict: [Staleness.OlderThan] and [Staleness.FurtherThan] compare it with a
// limit.
type Staleness struct {
	Reads     int                 // reads that returned a known version
	Stale     []history.Operation // those that are behind, in the order of their calls
	MaxBehind time.Duration       // how long the value of a read had been overwritten, at most

	stale []staleRead // the same reads
}

// A staleRead is a read of a value that had been overwritten.
type staleRead struct {
	read          *history.Operation
	overwrittenBy *history.Operation // the first newer write that was acknowledged
	old           *version           // that was read
	behind        time.Duration      // from the return of overwrittenBy to the call of read
	versions      int                // newer writes that had been acknowledged before the call of read
}

// MeasureStaleness measures all reads that were answered.
//
// A write is newer than the value read if it was called after that value had
// been acknowledged or read. Every write is newer than the initial state, and
// of concurrent writes neither is newer. So the result is a lower bound: no
// order of the writes makes a read less stale. Only newer writes that were
// acknowledged before the read was called count, so a linearizable history has
// no stale reads. MeasureStaleness identifies writes by their values and
// ignores the same values and keys as [Sessions].
//
// For n operations it takes time proportional to n·log n.
func MeasureStaleness(h *history.History) Staleness {
	needEvidence(h, "staleness")
	var s Staleness
	for _, v := range versionsOf(h) {
		s.measure(v)
	}
	sorted.Func(s.stale, func(a, b staleRead) int { return cmp.Compare(a.read.Invoked, b.read.Invoked) })
	for _, r := range s.stale {
		s.Stale = append(s.Stale, *r.read)
		s.MaxBehind = max(s.MaxBehind, r.behind)
	}
	return s
}

// measure measures the reads of one key.
func (s *Staleness) measure(v *versioned) {
	var written []*history.Operation // acknowledged writes, by call
	for i := range v.operations {
		if acknowledged(&v.operations[i]) {
			written = append(written, &v.operations[i])
		}
	}
	firsts := firstReturns(written)
	returned := newReturnCounter(written)
	for i := range v.operations {
		read := &v.operations[i]
		old := v.readBy(read)
		if old == nil {
			continue
		}
		s.Reads++
		returned.advance(read.Invoked)
		newer := sort.Search(len(written), func(i int) bool { return written[i].Invoked > old.settled })
		if newer == len(written) || firsts[newer].Returned > read.Invoked {
			continue
		}
		by := firsts[newer]
		r := staleRead{read: read, overwrittenBy: by, old: old, behind: read.Call - by.Return, versions: returned.countFrom(newer)}
		s.stale = append(s.stale, r)
	}
}

// firstReturns returns, for each write, which of it and the writes called after
// it returned first.
func firstReturns(written []*history.Operation) []*history.Operation {
	firsts := slices.Clone(written)
	for i := len(firsts) - 2; i >= 0; i-- {
		if firsts[i+1].Returned < firsts[i].Returned {
			firsts[i] = firsts[i+1]
		}
	}
	return firsts
}

// A returnCounter counts the writes that have returned, by their index in the
// order of calls. The counts are a Fenwick tree ("A new data structure for
// cumulative frequency tables", 1994).
type returnCounter struct {
	queue []int // indices in the order of returns
	when  []uint64
	count int
	sums  []int
}

func newReturnCounter(written []*history.Operation) *returnCounter {
	r := &returnCounter{queue: make([]int, len(written)), when: make([]uint64, len(written)), sums: make([]int, len(written)+1)}
	for i, op := range written {
		r.queue[i], r.when[i] = i, op.Returned
	}
	slices.SortFunc(r.queue, func(a, b int) int { return cmp.Compare(r.when[a], r.when[b]) })
	return r
}

// advance counts the writes that returned before a moment. Moments must not
// decrease.
func (r *returnCounter) advance(moment uint64) {
	for r.count < len(r.queue) && r.when[r.queue[r.count]] < moment {
		for i := r.queue[r.count] + 1; i < len(r.sums); i += i & -i {
			r.sums[i]++
		}
		r.count++
	}
}

// countFrom returns the number of counted writes with at least the given index.
func (r *returnCounter) countFrom(index int) int {
	count := r.count
	for i := index; i > 0; i -= i & -i {
		count -= r.sums[i]
	}
	return count
}

// OlderThan returns a violation of kind "too old" for each read whose value had
// been overwritten for longer than limit.
func (s Staleness) OlderThan(limit time.Duration) []Violation {
	return s.beyond("too old", limit.String(), func(r *staleRead) bool { return r.behind > limit })
}

// FurtherThan returns a violation of kind "too far behind" for each read that
// is more than limit versions behind.
func (s Staleness) FurtherThan(limit int) []Violation {
	return s.beyond("too far behind", prose.Count(limit, "version"),
		func(r *staleRead) bool { return r.versions > limit })
}

func (s Staleness) beyond(kind, limit string, exceeds func(*staleRead) bool) []Violation {
	var found []Violation
	for i := range s.stale {
		if r := &s.stale[i]; exceeds(r) {
			found = append(found, r.counterexample(kind, limit).violation("staleness"))
		}
	}
	return found
}

func (r *staleRead) counterexample(kind, limit string) *Counterexample {
	return &Counterexample{
		Key: input(r.read).Key, Unexplained: *r.read, Operations: inCallOrder(r.old.write, r.old.by, r.overwrittenBy, r.read), Kind: kind,
		Reason: fmt.Sprintf("%s, %v and %s out of date; the limit is %s", answerOf(r.read), r.behind,
			prose.Count(r.versions, "version"), limit),
	}
}

// String summarizes the measurement in one line.
func (s Staleness) String() string {
	return fmt.Sprintf("%d of %d reads are stale, by at most %v", len(s.Stale), s.Reads, s.MaxBehind)
}
