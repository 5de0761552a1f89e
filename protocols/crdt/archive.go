package crdt

import (
	"maps"
	"slices"

	"seedbed.example/sim"
)

// An archive has the removed additions of a set, once they are many. They never change again, so
// they need not be copied with each update, nor merged again with each message. The whole set is
// the merge of the archive and of what is left in the document.
type archive struct {
	parts  []*ORSet                // only grows, so messages can share it
	all    ORSet                   // the merge of the parts; the only maps of this package that are changed
	merged map[sim.NodeID][]*ORSet // parts of other replicas that are in the set
}

// archivedAtOnce is how many removals and removed additions make a part of an archive.
const archivedAtOnce = 128

// trim returns a set without what the archive has, and archives what is removed if that is much. The
// elements of the result are those of the whole set.
func (a *archive) trim(s ORSet, r *Rules) ORSet {
	if len(a.parts) > 0 {
		s = ORSet{without(s.Added, a.all.Added), without(s.Removed, a.all.Removed)}
		for tag, element := range s.Added { //seedbed:allow each addition is handled by itself
			if removal := r.Removal(tag, element); a.all.Removed[removal] { // it has arrived after its removal
				s.Removed[removal] = true
			}
		}
	}
	if len(s.Added)+len(s.Removed) < archivedAtOnce {
		return s
	}
	present := make(map[Tag]string)
	for _, tag := range s.Tags(r) {
		present[tag] = s.Added[tag]
	}
	if len(s.Added)-len(present)+len(s.Removed) < archivedAtOnce {
		return s
	}
	part := &ORSet{without(s.Added, present), s.Removed}
	a.parts = append(a.parts, part)
	if a.all.Added == nil {
		a.all = ORSet{make(map[Tag]string), make(map[string]bool)}
	}
	maps.Copy(a.all.Added, part.Added)
	maps.Copy(a.all.Removed, part.Removed)
	return ORSet{Added: present}
}

// merge returns a set with the parts of another replica's archive. It skips those that it has
// merged before.
func (a *archive) merge(s ORSet, from sim.NodeID, parts []*ORSet, r *Rules) ORSet {
	before := a.merged[from]
	known := min(len(before), len(parts))
	if known > 0 && before[known-1] != parts[known-1] {
		known = 0 // the replica has restarted
	}
	if known == len(parts) {
		return s
	}
	for _, part := range parts[known:] {
		s = a.trim(s.merge(*part), r)
	}
	a.merged = with(a.merged, from, parts)
	return s
}

// shared returns the parts, for a message.
func (a *archive) shared() []*ORSet { return slices.Clip(a.parts) }

// complete returns a document with its whole set.
func (a *archive) complete(d Document) Document {
	if len(a.parts) > 0 {
		d.Tags = d.Tags.merge(a.all)
	}
	return d
}
