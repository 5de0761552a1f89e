package checkers

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sort"
	"strings"
	"time"

	"seedbed.example/models"
	"seedbed.example/sim/history"
)

// Siblings checks the reads of a store that accepts writes without consensus and sorts
// out later which of them replace others, as Dynamo does (DeCandia et al., 2007). It
// keeps concurrent values as siblings. The answer to a read, write or deletion has all
// values of the key after it, separated by spaces.
//
// A write or deletion has seen the values that its client was told about, those that the
// client has written, and all that those had seen. It replaces them. Siblings finds
// reads, called at the time since or later, that don't show this for the writes that
// were acknowledged before:
//
//   - "lost write": an acknowledged value is missing, although nothing that had seen it
//     can have replaced it.
//   - "replaced value" and "deleted value": a value is still there, or again, although
//     a write or deletion that had seen it was acknowledged.
//   - "unwritten value": a value was never written.
//
// If the last writer wins, one of several concurrent writes survives. Then a write is
// lost only if it had seen all others that can have replaced it.
//
// There is at most one violation for each key. Siblings ignores keys with operations
// other than read, write and delete. All written values of a key must differ: otherwise a
// read that seems wrong has the kind "value written twice". For n
// operations of c clients its time is about n·c², if answers have few values.
func Siblings(h *history.History, since time.Duration, lastWriterWins bool) []Violation {
	needEvidence(h, "siblings")
	var found []Violation
	for _, operations := range models.Partition(h) {
		if slices.ContainsFunc(operations, hidesSiblings) {
			continue
		}
		s := newSiblings(operations, lastWriterWins)
		for i := range operations {
			if op := &operations[i]; isRead(op) && op.Call >= since {
				if c := s.check(op); c != nil {
					if s.twice != nil { // the read may have returned the other one
						c = siblingsCounterexample(s.twice, "value written twice", fmt.Sprintf(
							"the reads can't be checked, because %q was written twice: "+
								"want another value in each write, also in one that is repeated", input(s.twice).Value))
					}
					found = append(found, c.violation("siblings"))
					break // others of this key are likely to have the same cause
				}
			}
		}
	}
	return found
}

func hidesSiblings(op history.Operation) bool {
	f := function(op.Input)
	return f != history.Read && f != history.Write && f != history.Delete
}

// siblings is the operations on one key, and which of them had seen which writes.
type siblings struct {
	operations     []history.Operation
	writes         []siblingsWrite // and deletions, in the order of their calls
	byValue        map[string]int  // index in writes
	lastWriterWins bool
	twice          *history.Operation // a write of the same value as an earlier one, or nil

	// A write has seen all that the earlier ones of its client had, and those of them that were
	// acknowledged. So the latest of each client show whether a read is wrong.
	waiting []int // the acknowledged writes, by return, that have not returned before the current read
	latest  []int // of the others: for each client its latest write, and then its latest deletion; or none
}

// A siblingsWrite is a write or a deletion.
type siblingsWrite struct {
	*history.Operation
	client  int        // from 0
	seen    knowledge  // by the write
	learned []learning // when each client first wrote it or was told about it
	deleted uint64     // the call of the first deletion that may have replaced it
}

// A knowledge is a vector clock: for each client, of how many of its answers the content is known.
type knowledge []int32

// A learning is the answer, from 1, by which a client learned of a write.
type learning struct{ client, answer int32 }

// saw reports whether one write had seen another.
func (s *siblings) saw(write, other int) bool {
	seen := s.writes[write].seen
	return slices.ContainsFunc(s.writes[other].learned, func(l learning) bool {
		return int(l.client) < len(seen) && seen[l.client] >= l.answer
	})
}

func newSiblings(operations []history.Operation, lastWriterWins bool) *siblings {
	s := &siblings{operations: operations, byValue: make(map[string]int), lastWriterWins: lastWriterWins}
	for i := range operations {
		if op := &operations[i]; function(op.Input) != history.Read && op.Outcome != history.Failed {
			if in := input(op); in.F == history.Write {
				if _, again := s.byValue[in.Value]; again {
					s.twice = op
				}
				s.byValue[in.Value] = len(s.writes)
			}
			if op.Outcome == history.OK {
				s.waiting = append(s.waiting, len(s.writes))
			}
			s.writes = append(s.writes, siblingsWrite{Operation: op})
		}
	}
	slices.SortFunc(s.waiting, func(a, b int) int { return cmp.Compare(s.writes[a].Returned, s.writes[b].Returned) })
	clients, called := make(map[int]*siblingsClient), 0
	for i := range operations {
		op := &operations[i]
		c := clients[op.Client]
		if c == nil {
			c = &siblingsClient{number: len(clients), known: make(knowledge, len(clients)+1)}
			clients[op.Client] = c
		} else if c.last.Outcome == history.OK {
			s.learn(c, called)
		}
		c.last, c.write = op, none
		if called < len(s.writes) && s.writes[called].Operation == op {
			c.write = called
			s.writes[called].client, s.writes[called].seen = c.number, slices.Clone(c.known)
			called++
		}
	}
	s.latest = slices.Repeat([]int{none}, 2*len(clients))
	s.findDeletions(len(clients))
	return s
}

// A siblingsClient is what a client knows before the answer to its last operation.
type siblingsClient struct {
	number int
	known  knowledge
	last   *history.Operation
	write  int // index of last in writes, or none
}

// learn adds what a client knows after its last operation was answered. So many writes were called by then.
func (s *siblings) learn(c *siblingsClient, called int) {
	c.known[c.number]++
	now := learning{int32(c.number), c.known[c.number]}
	for _, i := range append(s.returned(c.last), c.write) {
		if i == none || i >= called { // it was read before it was written
			continue
		}
		w := &s.writes[i]
		if slices.ContainsFunc(w.learned, func(l learning) bool { return l.client == now.client }) {
			continue
		}
		w.learned = append(w.learned, now)
		c.known = append(c.known, make(knowledge, max(len(w.seen)-len(c.known), 0))...)
		for client, answers := range w.seen {
			c.known[client] = max(c.known[client], answers)
		}
	}
}

// returned returns the writes whose values an answer has. It leaves out values that were
// never written.
func (s *siblings) returned(op *history.Operation) (writes []int) {
	for _, value := range strings.Fields(op.Output.(history.Output).Value) {
		if i, written := s.byValue[value]; written {
			writes = append(writes, i)
		}
	}
	return writes
}

// check returns a counterexample if a read is wrong, and nil otherwise. Reads must be checked in
// the order of their calls.
func (s *siblings) check(read *history.Operation) *Counterexample {
	for _, value := range strings.Fields(read.Output.(history.Output).Value) {
		if i, written := s.byValue[value]; !written || s.writes[i].Invoked > read.Returned {
			return siblingsCounterexample(read, "unwritten value", fmt.Sprintf("%s, but nobody had written %q", answerOf(read), value))
		}
	}
	for len(s.waiting) > 0 && s.writes[s.waiting[0]].Returned <= read.Invoked {
		i := s.waiting[0]
		at := 2 * s.writes[i].client
		if function(s.writes[i].Input) == history.Delete {
			at++
		}
		s.latest[at], s.waiting = max(s.latest[at], i), s.waiting[1:]
	}
	returned := s.returned(read)
	if !slices.ContainsFunc(s.latest, func(i int) bool { return i != none && s.contradicts(i, read, returned) != nil }) {
		return nil
	}
	for i, op := range s.writes { // the first one makes the best example
		if op.Outcome == history.OK && op.Returned <= read.Invoked {
			if c := s.contradicts(i, read, returned); c != nil {
				return c
			}
		}
	}
	return nil
}

// contradicts returns a counterexample if a read, which returned some writes, can't follow an
// acknowledged write or deletion.
func (s *siblings) contradicts(later int, read *history.Operation, returned []int) *Counterexample {
	op := s.writes[later].Operation
	for _, i := range returned {
		if s.saw(later, i) {
			kind, by, old := "replaced value", fmt.Sprintf("%q", input(op).Value), s.writes[i].Operation
			if function(op.Input) == history.Delete {
				kind, by = "deleted value", "a deletion"
			}
			reason := fmt.Sprintf("%s, but %s had replaced %q, and was acknowledged",
				answerOf(read), by, input(old).Value)
			return siblingsCounterexample(read, kind, reason, old, s.answerWith(i, op), op)
		}
	}
	if function(op.Input) == history.Write && !slices.Contains(returned, later) && !s.replaced(later, returned, read) {
		return siblingsCounterexample(read, "lost write",
			fmt.Sprintf("%s, but %q was acknowledged, and no later writer had seen it", answerOf(read), input(op).Value), op)
	}
	return nil
}

// replaced reports whether one of the values returned by a read, or a deletion, may have
// replaced a write.
func (s *siblings) replaced(write int, returned []int, read *history.Operation) bool {
	return s.writes[write].deleted < read.Returned ||
		slices.ContainsFunc(returned, func(i int) bool { return s.replaces(i, write) })
}

// replaces reports whether one write or deletion may have replaced another.
func (s *siblings) replaces(i, other int) bool {
	if s.lastWriterWins {
		return !s.saw(other, i)
	}
	return s.saw(i, other)
}

// findDeletions finds the first deletion that may have replaced each write. If one of a client's
// acknowledged deletions may have, all later ones may; the same holds for its other deletions.
func (s *siblings) findDeletions(clients int) {
	series := make([][]int, 2*clients)
	for i, op := range s.writes {
		if at := 2 * op.client; function(op.Input) == history.Delete {
			if op.Outcome == history.OK {
				at++
			}
			series[at] = append(series[at], i)
		}
	}
	for write := range s.writes {
		w := &s.writes[write]
		w.deleted = math.MaxUint64
		for _, deletions := range series {
			first := sort.Search(len(deletions), func(k int) bool { return s.replaces(deletions[k], write) })
			if first < len(deletions) {
				w.deleted = min(w.deleted, s.writes[deletions[first]].Invoked)
			}
		}
	}
}

// answerWith returns the first answer with the value of a write that the client of a
// later one had got, or nil if it only knew a value that had replaced it.
func (s *siblings) answerWith(write int, later *history.Operation) *history.Operation {
	for i := range s.operations {
		op := &s.operations[i]
		if op == later {
			break
		}
		if op.Client == later.Client && op.Outcome == history.OK && slices.Contains(s.returned(op), write) {
			return op
		}
	}
	return nil
}

func siblingsCounterexample(read *history.Operation, kind, reason string, others ...*history.Operation) *Counterexample {
	return &Counterexample{
		Key: input(read).Key, Unexplained: *read, Operations: inCallOrder(append(others, read)...), Kind: kind, Reason: reason,
	}
}
