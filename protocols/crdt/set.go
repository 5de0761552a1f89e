package crdt

import (
	"maps"
	"slices"
)

// An ORSet is a set from which elements can be removed, and to which they can be added again
// (the observed-remove set of section 3.3). Each addition has a tag of its own. A removal
// applies to the tags that the replica has seen. So if one replica adds an element while
// another removes it, the element stays.
//
// The set only grows: it keeps removed tags, or an old copy of the set would bring the
// element back. Package dynamo shows how a version vector replaces them.
type ORSet struct {
	Added   map[Tag]string // elements
	Removed map[string]bool
}

// A Tag identifies an update among all.
type Tag string

// add returns the set with an element.
func (s ORSet) add(element string, tag Tag) ORSet {
	s.Added = with(s.Added, tag, element)
	return s
}

// remove returns the set without an element, and the tags of the additions that this
// removes.
func (s ORSet) remove(element string, r *Rules) (ORSet, []Tag) {
	var seen []Tag
	for _, tag := range s.Tags(r) {
		if s.Added[tag] == element {
			seen = append(seen, tag)
		}
	}
	for _, tag := range seen {
		s.Removed = with(s.Removed, r.Removal(tag, element), true)
	}
	return s, seen
}

// merge returns the set with the additions and removals that are in one of the two.
func (s ORSet) merge(other ORSet) ORSet {
	return ORSet{
		union(s.Added, other.Added, func(element, _ string) string { return element }),
		union(s.Removed, other.Removed, func(_, _ bool) bool { return true }),
	}
}

// Tags returns the additions that were not removed, sorted.
func (s ORSet) Tags(r *Rules) []Tag {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.Added)), func(tag Tag) bool { return s.Removed[r.Removal(tag, s.Added[tag])] })
}

// elements returns the elements of the set, sorted.
func (s ORSet) elements(r *Rules) []string {
	var elements []string
	for _, tag := range s.Tags(r) {
		elements = append(elements, s.Added[tag])
	}
	slices.Sort(elements)
	return slices.Compact(elements)
}
