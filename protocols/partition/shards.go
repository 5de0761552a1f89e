package partition

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/sim"
)

// A Map says which server owns each shard. A newer one has a greater version.
type Map struct {
	Version uint64
	Shards  Shards
}

// Shards divide all positions among servers. They are sorted, and the first one begins
// at "". They are never changed: the methods return new ones.
type Shards []Shard

// A Shard is a part of the positions. It ends where the next one begins.
type Shard struct {
	Begin string
	Owner sim.NodeID // 0 if it has none
}

// A Span is the positions from Begin up to End, but without End. If End is "", it has
// all positions from Begin.
type Span struct{ Begin, End string }

// has reports whether a position is in the span.
func (s Span) has(position string) bool { return position >= s.Begin && before(position, s.End) }

// before reports whether a position is before the end of a span.
func before(position, end string) bool { return end == "" || position < end }

// at returns the index of the shard with a position.
func (s Shards) at(position string) int {
	i, found := slices.BinarySearchFunc(s, position, func(one Shard, p string) int { return strings.Compare(one.Begin, p) })
	if !found {
		i--
	}
	return i
}

// Owner returns the server that owns a position.
func (s Shards) Owner(position string) sim.NodeID { return s[s.at(position)].Owner }

// span returns the span of the shard with a position.
func (s Shards) span(position string) Span {
	i := s.at(position)
	if i+1 == len(s) {
		return Span{Begin: s[i].Begin}
	}
	return Span{s[i].Begin, s[i+1].Begin}
}

// split returns the shards with a boundary at this position.
func (s Shards) split(at string) Shards {
	i := s.at(at)
	if s[i].Begin == at {
		return s
	}
	return slices.Insert(slices.Clone(s), i+1, Shard{at, s[i].Owner})
}

// give returns the shards after a span was given to a server.
func (s Shards) give(span Span, to sim.NodeID) Shards {
	s = s.split(span.Begin)
	if span.End != "" {
		s = s.split(span.End)
	}
	s = slices.Clone(s)
	for i := s.at(span.Begin); i < len(s) && before(s[i].Begin, span.End); i++ {
		s[i].Owner = to
	}
	return s
}

// of returns the shards of one server. All others have no owner.
func (s Shards) of(owner sim.NodeID) Shards {
	s = slices.Clone(s)
	for i := range s {
		if s[i].Owner != owner {
			s[i].Owner = 0
		}
	}
	return s.merge()
}

// merge returns the shards without the boundaries between those of the same owner.
func (s Shards) merge() Shards {
	return slices.CompactFunc(slices.Clone(s), func(a, b Shard) bool { return a.Owner == b.Owner })
}

// find returns the first span for whose owners, in s and in other, match is true.
func (s Shards) find(other Shards, match func(owner, otherOwner sim.NodeID) bool) (span Span, ok bool) {
	for position := ""; ; position = span.End {
		span = Span{position, s.span(position).End}
		if end := other.span(position).End; span.End == "" || end != "" && end < span.End {
			span.End = end
		}
		if match(s.Owner(position), other.Owner(position)) {
			return span, true
		}
		if span.End == "" {
			return Span{}, false
		}
	}
}

// The strings are shown in traces.

func (s Span) String() string {
	switch {
	case s == Span{}:
		return "all keys"
	case s.Begin == "":
		return "keys before " + s.End
	case s.End == "":
		return "keys from " + s.Begin
	default:
		return fmt.Sprintf("keys from %s to %s", s.Begin, s.End)
	}
}

// String returns a text such as "3 from a, 4 from m".
func (s Shards) String() string {
	texts := make([]string, len(s))
	for i, one := range s {
		texts[i] = fmt.Sprintf("%v from %s", one.Owner, one.Begin)
	}
	texts[0] = strings.TrimSuffix(texts[0], " from ")
	return strings.Join(texts, ", ")
}
