package tally

import "seedbed.example/sim"

// A Set is a set of members that have answered. The zero Set is empty.
type Set struct {
	members []sim.NodeID // sorted
}

// Add adds a member, and reports whether it was not in the set before.
func (s *Set) Add(id sim.NodeID) bool {
	at, found := s.find(id)
	if found {
		return false
	}
	if s.members == nil {
		s.members = make([]sim.NodeID, 0, 6)
	}
	s.members = append(s.members, id)
	for i := len(s.members) - 1; i > at; i-- { // so few that slices.Insert is slower
		s.members[i], s.members[i-1] = s.members[i-1], id
	}
	return true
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
func (s *Set) Has(id sim.NodeID) bool {
	_, found := s.find(id)
	return found
}

// find returns where a member is or belongs. Sets are so small that a binary search is slower.
func (s *Set) find(id sim.NodeID) (at int, found bool) {
	for _, member := range s.members {
		if member < id {
			at++
		}
	}
	return at, at < len(s.members) && s.members[at] == id
}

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
