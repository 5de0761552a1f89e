package sketch

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// A Change is a part in which two states of a node differ.
type Change struct {
	Field    string // of the node
	Path     string // of the part, as in Go: "votes[b].term"
	Old, New *Value // nil if the part is new, or was removed

	// Again says that the part is an object whose changes are at another path. Summaries have no such change.
	Again bool
}

// Diff returns the smallest parts in which two states differ. Either may be nil.
func Diff(before, after *Value) []Change { return new(differ).fields(before, after) }

// Summary is like [Diff], but has a whole list, map or struct where that is about as short as its parts. It looks into JSON.
func Summary(before, after *Value) []Change {
	return (&differ{wholes: true, wholeStructs: true}).fields(before, after)
}

// TerseSummary is like [Summary], but has no whole structs.
func TerseSummary(before, after *Value) []Change {
	return (&differ{wholes: true}).fields(before, after)
}

type differ struct {
	wholes, wholeStructs bool
	field                string
	seen                 map[uint32]bool // the objects whose changes are known
}

func (d *differ) fields(before, after *Value) (changes []Change) {
	if before == after {
		return nil
	}
	d.seen = make(map[uint32]bool)
	pairs(before, after, (*Value).Field, func(name string, a, b *Value) {
		d.field = name
		changes = append(changes, d.values(name, a, b)...)
	})
	return changes
}

// pairs calls f for the names of two structs or maps whose values may differ.
func pairs(a, b *Value, find func(*Value, string) *Value, f func(name string, a, b *Value)) {
	for _, item := range b.Fields() {
		old := find(a, item.Name)
		if old != item.Value {
			f(item.Name, old, item.Value)
		}
	}
	for _, item := range a.Fields() {
		if find(b, item.Name) == nil {
			f(item.Name, item.Value, nil)
		}
	}
}

func (d *differ) values(path string, a, b *Value) (parts []Change) {
	whole := []Change{{Field: d.field, Path: path, Old: a, New: b}}
	switch {
	case Equal(a, b):
		return nil
	case a == nil || b == nil:
		return whole
	case d.isKnown(a, b):
		if d.wholes {
			return nil
		}
		whole[0].Again = true
		return whole
	case a.isUnread() || b.isUnread():
		return nil
	case d.wholes && max(a.size, b.size) > shortValue && mayBeJSON(a) && mayBeJSON(b):
		parts = d.values(path, decodeJSON(a), decodeJSON(b))
		if len(parts) == 0 || parts[0].Path == path { // only spaces differ, or one is no JSON after all
			return whole
		}
		return parts
	case a.kind != b.kind || a.text != b.text || a.raw != b.raw:
		return whole
	case a.kind == listKind:
		parts = d.lists(path, a, b)
	case a.kind == structKind:
		pairs(a, b, (*Value).Field, func(name string, a, b *Value) { parts = append(parts, d.values(path+"."+name, a, b)...) })
	case a.unread == 0 && b.unread == 0:
		pairs(a, b, (*Value).entry, func(key string, a, b *Value) { parts = append(parts, d.values(path+"["+key+"]", a, b)...) })
	case a.length() != b.length():
		return whole
	}
	if d.wholes && (d.wholeStructs || a.kind != structKind) && len(parts) > 0 && isBetterWhole(whole[0], parts) {
		return whole
	}
	return parts
}

// isKnown reports whether two values are the same object, which another path has already led to.
func (d *differ) isKnown(a, b *Value) bool {
	if a.object == 0 || a.object != b.object {
		return false
	}
	known := d.seen[a.object]
	d.seen[a.object] = true
	return known
}

// isBetterWhole reports whether a whole is worth the characters that it has more than its parts. With it the reader need not
// remember the rest, which matters most for the members of a quorum and the entries of a log.
func isBetterWhole(whole Change, parts []Change) bool {
	if whole.New.isSet() && whole.New.length() > 0 && !whole.Old.isSet() { // a set is printed without the value that has changed
		return false
	}
	bonus := 16 * min(len(parts), 3)
	if whole.New.isSet() || whole.New.kind == listKind && whole.New.length() != whole.Old.length() {
		bonus = 64
	}
	return whole.New.size <= maxText && !whole.New.hasLongParts() && textSize([]Change{whole}) <= textSize(parts)+bonus
}

// hasLongParts reports whether a collection has elements that a report would rather not repeat.
func (v *Value) hasLongParts() bool {
	return slices.ContainsFunc(v.items, func(item Item) bool { return item.Value.size > shortValue })
}

func (v *Value) isUnread() bool { return v.kind == wordKind && v.text == notRead }

func textSize(changes []Change) (size int) {
	for _, c := range changes {
		size += len(c.Path) + len(" → , ")
		if c.Old != nil {
			size += c.Old.size
		}
		if c.New != nil {
			size += c.New.size
		}
	}
	return size
}

// lists compares the elements with the same index, unless some were inserted or removed before the end.
func (d *differ) lists(path string, a, b *Value) (parts []Change) {
	common := min(a.length(), b.length())
	first := min(max(a.unread, b.unread), common)
	for first < common && Equal(a.at(first), b.at(first)) {
		first++
	}
	grown := b.length() - a.length()
	added, removed := max(grown, 0), max(-grown, 0)
	shifted := grown != 0 && first < common && Equal(a.slice(first+removed, a.length()), b.slice(first+added, b.length()))
	switch {
	case shifted && added > 0:
		return []Change{{Field: d.field, Path: fmt.Sprintf("%s[%d:%d]", path, first, first), Old: a.slice(first, first), New: b.slice(first, first+added)}}
	case shifted:
		return []Change{{Field: d.field, Path: fmt.Sprintf("%s[%d:%d]", path, first, first+removed), Old: a.slice(first, first+removed)}}
	}
	for i := first; i < common; i++ {
		if a.at(i) != b.at(i) {
			parts = append(parts, d.values(fmt.Sprintf("%s[%d]", path, i), a.at(i), b.at(i))...)
		}
	}
	rest := fmt.Sprintf("%s[%d:]", path, common)
	switch {
	case added == 1:
		parts = append(parts, d.values(fmt.Sprintf("%s[%d]", path, common), nil, b.at(common))...)
	case added > 1:
		parts = append(parts, Change{Field: d.field, Path: rest, New: b.slice(common, b.length())})
	case removed > 0:
		parts = append(parts, Change{Field: d.field, Path: rest, Old: a.slice(common, a.length())})
	}
	return parts
}

func (v *Value) slice(from, to int) *Value {
	items := v.items[max(0, from-v.unread):max(0, to-v.unread)]
	return composite(listKind, "", items, to-from-len(items), nil)
}

// Collection returns the path of the outermost list or map in which the change is, or else its own.
func (c Change) Collection() string {
	path, _, _ := strings.Cut(c.Path, "[")
	return path
}

// IsStatistic reports whether the change is that of a counter in a struct with a name such as "stats" or "metrics".
func (c Change) IsStatistic() bool {
	isStatistics := func(part string) bool {
		name := strings.ToLower(part)
		return strings.HasSuffix(name, "stats") || strings.HasSuffix(name, "statistics") || strings.HasSuffix(name, "metrics")
	}
	isNumber := func(item Item) bool { return item.Value.kind == numberKind }
	parts := PartsOf(c.Path)
	switch {
	case c.Old == nil || c.New == nil:
		return false
	case c.New.kind == numberKind:
		return slices.ContainsFunc(parts[:len(parts)-1], isStatistics)
	}
	return c.New.kind == structKind && slices.ContainsFunc(parts, isStatistics) && all(c.New.items, isNumber)
}

func all[T any](elements []T, match func(T) bool) bool {
	return !slices.ContainsFunc(elements, func(element T) bool { return !match(element) })
}

// Moves returns by how much a number or a time has changed. It reports false for other changes.
func (c Change) Moves() (by int64, ok bool) {
	if c.Old == nil || c.New == nil || c.Old.kind != c.New.kind {
		return 0, false
	}
	return int64(c.New.bits - c.Old.bits), c.New.kind == numberKind || c.New.kind == timeKind
}

// Differences returns the parts in which two states of a node differ, each as "term 1 → 0". It needs no recorded run.
func Differences(names Names, node uint64, before, after any) (all []string) {
	read := func(state any) *Value { return NewRecording(names).reader.state(node, state, nil) }
	printer := new(Printer)
	for _, c := range Summary(read(before), read(after)) {
		old, now := printer.Change(c)
		if !c.IsStatistic() {
			all = append(all, fmt.Sprintf("%s %s → %s", c.Path, cmp.Or(old, "none"), cmp.Or(now, "none")))
		}
	}
	return all
}
