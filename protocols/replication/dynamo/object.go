package dynamo

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
)

// An Object is what a node knows about a key: the versions that no other has replaced,
// and what they have replaced. It is never changed.
type Object struct {
	Context  Context
	Versions []Version // siblings, if there are several; sorted by dot
}

// A Version is the result of a write or a deletion. Its dot says which one. It has no
// version vector of its own: that of the object is enough to merge (Almeida et al.,
// "Scalable and Accurate Causality Tracking for Eventually Consistent Stores", 2014).
type Version struct {
	Dot     Dot
	Time    uint64 // timestamp: the last writer wins with it
	Value   string
	Deleted bool // the version is a delete marker, a tombstone
}

func compareDots(a, b Dot) int {
	return cmp.Or(cmp.Compare(a.Node, b.Node), cmp.Compare(a.Count, b.Count))
}

func (o Object) contains(d Dot) bool {
	return slices.ContainsFunc(o.Versions, func(v Version) bool { return v.Dot == d })
}

// sameVersions reports whether two objects have the same versions.
func (o Object) sameVersions(other Object) bool {
	return slices.EqualFunc(o.Versions, other.Versions, func(a, b Version) bool { return a.Dot == b.Dot })
}

// merge returns what two nodes know together. If one of them has seen a version but
// no longer has it, the version was replaced. So merge is commutative, associative
// and idempotent: it does not matter in which order nodes hear of writes, or how
// often.
func (o Object) merge(other Object) Object {
	merged := Object{Context: o.Context.join(other.Context)}
	for _, v := range o.Versions {
		if !other.Context.Clock.has(v.Dot) || other.contains(v.Dot) {
			merged.Versions = append(merged.Versions, v)
		}
	}
	for _, v := range other.Versions {
		if !o.Context.Clock.has(v.Dot) {
			merged.Versions = append(merged.Versions, v)
		}
	}
	slices.SortFunc(merged.Versions, func(a, b Version) int { return compareDots(a.Dot, b.Dot) })
	return merged
}

// write returns the object after a write that replaces the versions that replaced
// covers.
func (o Object) write(v Version, replaced Clock) Object {
	written := Object{Context: o.Context.join(Context{Clock{v.Dot}, v.Time})}
	for _, other := range o.Versions {
		if !replaced.has(other.Dot) {
			written.Versions = append(written.Versions, other)
		}
	}
	written.Versions = append(written.Versions, v)
	slices.SortFunc(written.Versions, func(a, b Version) int { return compareDots(a.Dot, b.Dot) })
	return written
}

// latest returns the object without all versions but the one with the greatest
// timestamp: the last writer wins.
func (o Object) latest() Object {
	if len(o.Versions) > 1 {
		last := slices.MaxFunc(o.Versions, func(a, b Version) int {
			return cmp.Or(cmp.Compare(a.Time, b.Time), compareDots(a.Dot, b.Dot))
		})
		o.Versions = []Version{last}
	}
	return o
}

// values returns the values of all siblings. There are none if the key was deleted,
// or never written.
func (o Object) values() []string {
	var values []string
	for _, v := range o.Versions {
		if !v.Deleted {
			values = append(values, v.Value)
		}
	}
	return values
}

// deleted reports whether there is nothing but delete markers.
func (o Object) deleted() bool {
	return !slices.ContainsFunc(o.Versions, func(v Version) bool { return !v.Deleted })
}

// String returns the siblings and what was seen: `"a" 1:3 | "b" 2:5, seen [1:3 2:5]`.
func (o Object) String() string {
	if len(o.Versions) == 0 {
		return "nothing"
	}
	return fmt.Sprintf("%s, seen %v", prose.Join(o.Versions, " | "), o.Context.Clock)
}

// String returns the value and the dot.
func (v Version) String() string {
	if v.Deleted {
		return fmt.Sprintf("deleted %v", v.Dot)
	}
	return fmt.Sprintf("%q %v", v.Value, v.Dot)
}

// brief returns the siblings without their dots, for messages and notes: `"a" and "b"`.
func (o Object) brief() string {
	if len(o.Versions) == 0 {
		return "nothing"
	}
	return describeVersions(o.Versions...)
}

func describeVersions(versions ...Version) string {
	texts := make([]string, len(versions))
	for i, v := range versions {
		texts[i] = strconv.Quote(v.Value)
		if v.Deleted {
			texts[i] = "a tombstone"
		}
	}
	return sketch.And(texts)
}
