package crdt

import (
	"cmp"
	"maps"
	"slices"

	"seedbed.example/sim"
)

// An LWWRegister has one value: the last writer wins (section 3.2). Of two writes that
// have not seen each other, one is lost.
type LWWRegister struct {
	Value string
	Stamp Stamp
}

// A Stamp orders writes. It is greater than those of all writes that the replica had seen.
// Two replicas can choose the same time, so it includes the replica.
type Stamp struct {
	Time    uint64 // a Lamport clock, from 1
	Replica sim.NodeID
}

// Compare is like [cmp.Compare].
func (s Stamp) Compare(other Stamp) int {
	return cmp.Or(cmp.Compare(s.Time, other.Time), cmp.Compare(s.Replica, other.Replica))
}

// write returns the register after a write.
func (w LWWRegister) write(value string, at sim.NodeID) LWWRegister {
	return LWWRegister{value, Stamp{w.Stamp.Time + 1, at}}
}

// merge returns the register with the last write.
func (w LWWRegister) merge(other LWWRegister, r *Rules) LWWRegister {
	if r.Newer(other.Stamp, w.Stamp) {
		return other
	}
	return w
}

// An MVRegister keeps the values of writes that have not seen each other (section 3.2).
// The next write replaces them.
type MVRegister map[Tag]Version

// A Version is a value with its version vector: how many writes of each replica it has
// seen, its own included.
type Version struct {
	Value string
	Seen  map[sim.NodeID]uint64
}

// write returns the register after a write.
func (v MVRegister) write(value string, tag Tag, at sim.NodeID) MVRegister {
	var seen map[sim.NodeID]uint64
	for _, version := range v { //seedbed:allow a maximum does not depend on the order
		seen = union(seen, version.Seen, larger)
	}
	return MVRegister{tag: {value, with(seen, at, seen[at]+1)}}
}

// merge returns the register without the versions that another one has seen.
func (v MVRegister) merge(other MVRegister) MVRegister {
	merged := union(v, other, func(version, _ Version) Version { return version })
	maps.DeleteFunc(merged, func(_ Tag, version Version) bool {
		for _, later := range merged { //seedbed:allow whether there is one does not depend on the order
			if later.replaces(version) {
				return true
			}
		}
		return false
	})
	return merged
}

// replaces reports whether v has seen another version.
func (v Version) replaces(other Version) bool {
	return maps.Equal(union(v.Seen, other.Seen, larger), v.Seen) && !maps.Equal(v.Seen, other.Seen)
}

// values returns all values, sorted.
func (v MVRegister) values() []string {
	var values []string
	for _, version := range v {
		values = append(values, version.Value)
	}
	slices.Sort(values)
	return values
}
