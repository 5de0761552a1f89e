package sketch

import (
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
)

// A Value is a copy of something that a node holds or sends. It never changes, so the states of a node share the parts
// that are equal. A nil *Value stands for what is not state, such as a lock.
type Value struct {
	kind   kind
	zero   bool      // it is the zero value of its type, or empty
	binary bool      // it stands for bytes that are no text
	object uint32    // identifies a struct behind a pointer, or a map, for as long as its node has it; otherwise 0
	typ    *typeInfo // of a struct
	text   string    // of a scalar; of a struct, the name of its type if that is not obvious
	raw    string    // all of a time or a label, if the text has less
	bits   uint64    // of a number or a time
	items  []Item
	unread int // how many items precede those, in a collection that was too large
	size   int // about the length of its whole text
}

// An Item is a field of a struct, an entry of a map, or an element of a list, which has no name.
type Item struct {
	Name  string
	Value *Value
}

type kind uint8

const (
	wordKind   kind = iota // printed as it is
	stringKind             // printed in quotes
	numberKind
	timeKind
	structKind
	listKind
	mapKind
)

// maxText is the length beyond which a value is shortened.
const maxText = 400

// Fields returns the fields of the state of a node, which may be nil.
func (v *Value) Fields() []Item {
	if v == nil {
		return nil
	}
	return v.items
}

// Field returns the field with a name, or nil.
func (v *Value) Field(name string) *Value {
	for _, item := range v.Fields() {
		if item.Name == name {
			return item.Value
		}
	}
	return nil
}

// String returns the value much as fmt's %+v would, and "" for nil. Reports use a [Printer].
func (v *Value) String() string { return v.within(maxText) }

// within returns a text that is not much longer than room.
func (v *Value) within(room int) string { return new(Printer).within(v, room) }

// TypeName returns the name of the type of a struct, if its text begins with that.
func (v *Value) TypeName() string {
	if v.kind != structKind {
		return ""
	}
	return v.text
}

// IsLong reports whether a value, which may be nil, is too long to be printed again and again.
func (v *Value) IsLong() bool { return v != nil && v.size > 2*shortValue }

func (v *Value) isScalar() bool { return v.kind < structKind }

func (v *Value) isSet() bool {
	return v.kind == mapKind && !slices.ContainsFunc(v.items, func(item Item) bool { return !item.Value.isMember() })
}

// isMember reports whether the value of an entry says only that its key is in a set.
func (v *Value) isMember() bool {
	return v.kind == wordKind && v.text == "true" || v.kind == structKind && v.text == "" && len(v.items) == 0
}

func (v *Value) length() int { return v.unread + len(v.items) }

// Abridge is [prose.Shorten], and also cuts out the middle of a text that still has more than room bytes.
func Abridge(text string, room int) string {
	text = prose.Shorten(text)
	if len(text) <= room {
		return text
	}
	return strings.ToValidUTF8(text[:room/2]+"…"+text[len(text)-room/2:], "")
}

// scalar returns a value without parts. That is old if it is the same.
func scalar(k kind, text string, bits uint64, old *Value) *Value {
	zero := bits == 0 && k != wordKind
	if k == stringKind {
		zero = text == ""
	}
	return reuse(Value{kind: k, text: text, bits: bits, zero: zero}, old)
}

func word(text string, old *Value) *Value { return scalar(wordKind, text, 0, old) }

// wordOr is [word] for what may be the zero value of its type.
func wordOr(zero bool, text string, old *Value) *Value {
	return reuse(Value{kind: wordKind, text: text, zero: zero}, old)
}

// composite returns a value with a copy of the items. That is old if it has the very same ones.
func composite(k kind, name string, items []Item, unread int, old *Value) *Value {
	return reuse(Value{kind: k, text: name, items: items, unread: unread}, old)
}

// reuse returns old if it is the very same as v, and otherwise a complete copy of v.
func reuse(v Value, old *Value) *Value {
	same := old != nil && old.kind == v.kind && old.text == v.text && old.raw == v.raw && old.bits == v.bits && old.typ == v.typ &&
		old.object == v.object && old.unread == v.unread && slices.Equal(old.items, v.items)
	if same {
		return old
	}
	fresh := new(v)
	fresh.size = len(v.text)
	if v.isScalar() {
		return fresh
	}
	// The text of a value whose parts share objects can grow exponentially.
	const largestSize = 1 << 28
	fresh.items = slices.Clone(v.items)
	fresh.size += len("{}")
	fresh.zero = v.length() == 0 || v.kind == structKind && v.object == 0
	for _, item := range v.items {
		fresh.size = min(fresh.size+len(item.Name)+item.Value.size+len(": "), largestSize)
		fresh.zero = fresh.zero && item.Value.zero
	}
	return fresh
}

// at returns the value of the item with an index, or nil if there is none or it was not read.
func (v *Value) at(index int) *Value {
	if v == nil || index < v.unread || index >= v.length() {
		return nil
	}
	return v.items[index-v.unread].Value
}

// Equal reports whether two values are the same. Either may be nil.
func Equal(a, b *Value) bool { return new(comparison).equal(a, b) }

// A comparison remembers the objects that are equal, since very many paths can lead to them.
type comparison struct{ known map[[2]*Value]bool }

func (c *comparison) equal(a, b *Value) bool {
	if a == b || a == nil || b == nil {
		return a == b
	}
	if a.kind != b.kind || a.text != b.text || a.raw != b.raw || a.unread != b.unread || len(a.items) != len(b.items) {
		return false
	}
	isLarge := a.object != 0 && a.size > maxText
	if isLarge && c.known[[2]*Value{a, b}] {
		return true
	}
	for i, item := range a.items {
		if item.Name != b.items[i].Name || !c.equal(item.Value, b.items[i].Value) {
			return false
		}
	}
	if isLarge {
		if c.known == nil {
			c.known = make(map[[2]*Value]bool)
		}
		c.known[[2]*Value{a, b}] = true
	}
	return true
}
