package sketch

import (
	"fmt"
	"strings"

	"seedbed.example/internal/base/redact"
)

// A Change is a part in which two states of a node differ.
type Change struct {
	Field    string // of the node
	Path     string // of the part, as in Go: "votes[b].term"
	Old, New *Value // nil if the part is new, or was removed
}

// Diff returns the smallest parts in which two states differ. Either may be nil.
func Diff(before, after *Value) []Change { return differ{}.fields(before, after) }

// Summary is like [Diff], but has a whole list, map or struct where that is about as short as its parts.
func Summary(before, after *Value) []Change { return differ{wholes: true}.fields(before, after) }

type differ struct {
	wholes bool
	field  string
}

func (d differ) fields(before, after *Value) (changes []Change) {
	if before == after {
		return nil
	}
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

func (d differ) values(path string, a, b *Value) (parts []Change) {
	whole := []Change{{d.field, path, a, b}}
	switch {
	case Equal(a, b):
		return nil
	case a == nil || b == nil:
		return whole
	case a.isUnread() || b.isUnread():
		return nil
	case a.kind != b.kind || a.text != b.text:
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
	if d.wholes && len(parts) > 0 && isBetterWhole(whole[0], parts) {
		return whole
	}
	return parts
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
	return whole.New.size <= maxText && textSize([]Change{whole}) <= textSize(parts)+bonus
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
func (d differ) lists(path string, a, b *Value) (parts []Change) {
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
		return []Change{{d.field, fmt.Sprintf("%s[%d:%d]", path, first, first), a.slice(first, first), b.slice(first, first+added)}}
	case shifted:
		return []Change{{d.field, fmt.Sprintf("%s[%d:%d]", path, first, first+removed), a.slice(first, first+removed), nil}}
	}
	for i := first; i < common; i++ {
		if a.at(i) != b.at(i) {
			parts = append(parts, d.values(fmt.Sprintf("%s[%d]", path, i), a.at(i), b.at(i))...)
		}
	}
	rest := fmt.Sprintf("%s[%d:]", path, common)
	switch {
	case added == 1:
		parts = append(parts, Change{d.field, fmt.Sprintf("%s[%d]", path, common), nil, b.at(common)})
	case added > 1:
		parts = append(parts, Change{d.field, rest, nil, b.slice(common, b.length())})
	case removed > 0:
		parts = append(parts, Change{d.field, rest, a.slice(common, a.length()), nil})
	}
	return parts
}

func (v *Value) slice(from, to int) *Value {
	items := v.items[max(0, from-v.unread):max(0, to-v.unread)]
	return composite(listKind, "", items, to-from-len(items), nil)
}

// Texts returns the old and the new value. Of long strings it keeps the part in which they begin to differ.
func (c Change) Texts() (before, after string) {
	const context = 30
	if c.Old == nil || c.New == nil || c.Old.kind != stringKind || c.New.kind != stringKind {
		// The old value was printed when it was new.
		return c.Old.within(maxText / 4), c.New.String()
	}
	a, b := redact.Text(c.Old.text), redact.Text(c.New.text)
	same := 0
	for same < min(len(a), len(b)) && a[same] == b[same] {
		same++
	}
	excerpt := func(text string) string {
		if same > 2*context {
			text = "…" + strings.ToValidUTF8(text[same-context:], "")
		}
		return scalar(stringKind, text, 0, nil).within(maxText / 2)
	}
	return excerpt(a), excerpt(b)
}

// Moves returns by how much a number or a time has changed. It reports false for other changes.
func (c Change) Moves() (by int64, ok bool) {
	if c.Old == nil || c.New == nil || c.Old.kind != c.New.kind {
		return 0, false
	}
	return int64(c.New.bits - c.Old.bits), c.New.kind == numberKind || c.New.kind == timeKind
}
