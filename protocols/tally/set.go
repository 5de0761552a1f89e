package tally

import (
	"slices"

	"seedbed.example/sim"
)

// A Set is a set of members that have answered. The zero Set is empty.
type Set struct {
	members []sim.NodeID // sorted
}

// Add adds a member, and reports whether it was not in the set before.
func (s *Set) Add(id sim.NodeID) bool {
	at, found := slices.BinarySearch(s.members, id)
	if !found {
		s.members = slices.Insert(s.members, at, id)
	}
	return !found
}

// Reset replaces all members by the given ones: often by the member that sends the
// requests, because it does not send one to itself.
func (s *Set) Reset(members ...sim.NodeID) {
	s.members = s.members[:0]
	for _, id := range members {
		s.Add(id)
	}
}

// Has reports whether a member is in the set.
func (s *Set) Has(id sim.NodeID) bool { return slices.Contains(s.members, id) }

// Len returns the number of members in the set.
func (s *Set) Len() int { return len(s.members) }

// CountIn returns how many of these members are in the set.
func (s *Set) CountIn(members []sim.NodeID) int {
	count := 0
	for _, id := range members {
		if s.Has(id) {
			count++
		}
	}
	return count
}

// Members returns the members, sorted. The slice is valid until the next change.
func (s *Set) Members() []sim.NodeID { return s.members }
