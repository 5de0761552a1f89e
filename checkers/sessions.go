package checkers

import (
	"cmp"
	"fmt"
	"slices"
	"sort"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/sim/history"
)

// A Guarantee is a session guarantee: a property of what one client reads, no
// matter which replicas serve it (Terry, Demers, Petersen, Spreitzer, Theimer
// and Welch, "Session guarantees for weakly consistent replicated data", 1994).
type Guarantee string

// The guarantees of the paper's section 3, as they show in reads.
const (
	ReadYourWrites    Guarantee = "read your writes"    // a client reads nothing older than what it has written
	MonotonicReads    Guarantee = "monotonic reads"     // a client reads nothing older than what it has read
	MonotonicWrites   Guarantee = "monotonic writes"    // after reading a write, a client reads nothing older than the writer's earlier writes
	WritesFollowReads Guarantee = "writes follow reads" // after reading a write, a client reads nothing older than the writer's earlier reads
)

// Sessions finds reads that violate one of the guarantees. Each client is a
// session. There is at most one violation for each read and guarantee; its kind
// is the guarantee.
//
// Sessions identifies the write that a read returned by its value. So it ignores
// values written to a key more than once, and keys with operations other than
// read, write and compare-and-swap. It also ignores operations that are not a
// [history.Input]. A version counts as older than another if it was
// acknowledged or read before the other's write was called, and the initial
// state is older than all versions. This reports no false violation if the
// system orders writes that follow each other in real time accordingly. A write
// of unknown outcome counts from the moment it has been read.
//
// For n operations of c clients it takes time proportional to n·c·log n.
func Sessions(h *history.History, guarantees ...Guarantee) []Violation {
	needEvidence(h, "sessions")
	keys := versionsOf(h)
	s := newSessions(keys)
	var all []*Counterexample
	for _, v := range keys {
		for i := range v.operations {
			read := v.readBy(&v.operations[i])
			if read == nil {
				continue
			}
			for _, g := range guarantees {
				if c := s.check(g, v.key, &v.operations[i], read); c != nil {
					all = append(all, c)
				}
			}
		}
	}
	sorted.StableFunc(all, func(a, b *Counterexample) int { return cmp.Compare(a.Unexplained.Invoked, b.Unexplained.Invoked) })
	var found []Violation
	for _, c := range all {
		found = append(found, c.violation("sessions"))
	}
	return found
}

// An observation records that a client knew a version, from one of its
// operations.
type observation struct {
	key     string
	version *version
	by      *history.Operation // a read, or the acknowledged write
}

// observationsOn returns the observations of all clients, in the order in which
// they returned.
func observationsOn(keys []*versioned) []observation {
	var all []observation
	for _, v := range keys {
		for i := range v.operations {
			op := &v.operations[i]
			if acknowledged(op) {
				all = append(all, observation{v.key, &version{write: op, invoked: op.Invoked}, op})
			} else if read := v.readBy(op); read != nil && read != v.initial {
				all = append(all, observation{v.key, read, op})
			}
		}
	}
	slices.SortFunc(all, func(a, b observation) int { return cmp.Compare(a.by.Returned, b.by.Returned) })
	return all
}

// A trail is the observations, in order, whose version was written later than
// all before.
type trail []observation

func (t trail) with(o observation) trail {
	if len(t) > 0 && t[len(t)-1].version.invoked >= o.version.invoked {
		return t
	}
	return append(t, o)
}

// before returns the last observation that returned before a moment; nil if
// there is none.
func (t trail) before(moment uint64) *observation {
	n := sort.Search(len(t), func(i int) bool { return t[i].by.Returned >= moment })
	if n == 0 {
		return nil
	}
	return &t[n-1]
}

type clientKey struct {
	client int
	key    string
}

type readerWriter struct{ reader, writer int }

// sessions is what all clients had observed.
type sessions struct {
	writers     []int // clients whose writes others have read, sorted
	wrote, read map[clientKey]trail
	readFrom    map[readerWriter]trail
}

func newSessions(keys []*versioned) *sessions {
	s := &sessions{wrote: make(map[clientKey]trail), read: make(map[clientKey]trail), readFrom: make(map[readerWriter]trail)}
	for _, o := range observationsOn(keys) {
		at := clientKey{o.by.Client, o.key}
		if !isRead(o.by) {
			s.wrote[at] = s.wrote[at].with(o)
			continue
		}
		s.read[at] = s.read[at].with(o)
		if writer := o.version.write.Client; writer != o.by.Client {
			from := readerWriter{o.by.Client, writer}
			s.readFrom[from] = s.readFrom[from].with(o)
			s.writers = append(s.writers, writer)
		}
	}
	slices.Sort(s.writers)
	s.writers = slices.Compact(s.writers)
	return s
}

// check returns a counterexample if a read that returned a version violates the
// guarantee, nil otherwise.
func (s *sessions) check(g Guarantee, key string, read *history.Operation, old *version) *Counterexample {
	known := s.wrote
	if g == MonotonicReads || g == WritesFollowReads {
		known = s.read
	}
	if g == ReadYourWrites || g == MonotonicReads {
		newer := known[clientKey{read.Client, key}].before(read.Invoked)
		if newer == nil || !old.older(newer.version) {
			return nil
		}
		return sessionCounterexample(g, key, read, old, newer, nil)
	}
	for _, writer := range s.writers {
		link := s.readFrom[readerWriter{read.Client, writer}].before(read.Invoked)
		if link == nil {
			continue
		}
		newer := known[clientKey{writer, key}].before(link.version.invoked)
		if newer != nil && old.older(newer.version) {
			return sessionCounterexample(g, key, read, old, newer, link)
		}
	}
	return nil
}

// sessionCounterexample explains why a read may not return an old version: the
// client had observed a newer one itself or, if link is not nil, the client
// whose write it had read had.
func sessionCounterexample(g Guarantee, key string, read *history.Operation, old *version, newer, link *observation) *Counterexample {
	c := &Counterexample{Key: key, Unexplained: *read, Kind: string(g)}
	value := input(newer.version.write).Value
	needed := []*history.Operation{old.write, old.by, newer.version.write, newer.by, read}
	switch {
	case link != nil:
		observed := fmt.Sprintf("writing %q to", value)
		if isRead(newer.by) {
			observed = fmt.Sprintf("reading %q from", value)
		}
		c.Reason = fmt.Sprintf("%s after it had read %s, which client %d wrote after %s this key",
			answerOf(read), valueAndKey(link), link.version.write.Client, observed)
		needed = append(needed, link.version.write, link.by)
	case isRead(newer.by):
		c.Reason = fmt.Sprintf("%s after it had read %s", answerOf(read), newerThan(read, value))
	default:
		c.Reason = fmt.Sprintf("%s after it had written %s", answerOf(read), newerThan(read, value))
	}
	c.Operations = inCallOrder(needed...)
	return c
}

// valueAndKey names the version observed: "p" of key "album".
func valueAndKey(o *observation) string {
	if o.key == "" {
		return fmt.Sprintf("%q", input(o.version.write).Value)
	}
	return fmt.Sprintf("%q of key %q", input(o.version.write).Value, o.key)
}
