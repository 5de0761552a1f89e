package sketch

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// A Value is a copy of something that a node holds or sends. It never changes, so the states of a node share the parts
// that are equal. A nil *Value stands for what is not state, such as a lock.
type Value struct {
	kind   kind
	text   string // of a scalar; of a struct, the name of its type if that is not obvious
	bits   uint64 // of a number or a time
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

// maxText is the length beyond which the middle of a value is cut out.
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

// String returns the value much as fmt's %+v would, and "" for nil.
func (v *Value) String() string { return v.within(maxText) }

// within returns a text that is not much longer than room.
func (v *Value) within(room int) string {
	switch {
	case v == nil:
		return ""
	case v.kind == stringKind && room >= maxText/2:
		return prose.Shorten(strconv.Quote(redact.Text(v.text)))
	case v.kind == stringKind:
		return strconv.Quote(Abridge(v.text, room))
	case v.kind < structKind:
		return Abridge(v.text, room)
	case len(v.items) == 0 && v.unread > 0:
		return prose.Count(v.unread, "item")
	case v.kind == listKind:
		return "[" + v.contents(room) + "]"
	}
	return v.text + "{" + v.contents(room) + "}"
}

// contents joins the items. Of too many it keeps the last ones, which are mostly the latest.
func (v *Value) contents(room int) string {
	const leastRoom = 20
	each := room
	if v.size > room {
		each = room / 2
		if each < leastRoom {
			return "…"
		}
	}
	isSet := v.isSet()
	var texts []string
	separator, left := " ", room
	for _, item := range slices.Backward(v.items) {
		if left <= 0 && v.kind != structKind {
			break
		}
		text := item.Value.within(each)
		switch {
		case isSet:
			text = item.Name
		case v.kind != listKind:
			text = item.Name + ":" + text
		}
		// Spaces alone would not separate names such as "node 1".
		if strings.Contains(item.Name, " ") || item.Value.kind == wordKind && strings.Contains(text, " ") {
			separator = ", "
		}
		texts = append(texts, text)
		left -= len(text) + 1
	}
	more := v.length() - len(texts)
	if more > 0 {
		texts = append(texts, fmt.Sprintf("(%d more)", more))
	}
	slices.Reverse(texts)
	return strings.Join(texts, separator)
}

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
	if old != nil && old.kind == k && old.text == text && old.bits == bits {
		return old
	}
	return &Value{kind: k, text: text, bits: bits, size: len(text)}
}

func word(text string, old *Value) *Value { return scalar(wordKind, text, 0, old) }

// composite returns a value with a copy of the items. That is old if it has the very same ones.
func composite(k kind, name string, items []Item, unread int, old *Value) *Value {
	if old != nil && old.kind == k && old.text == name && old.unread == unread && slices.Equal(old.items, items) {
		return old
	}
	v := &Value{kind: k, text: name, items: slices.Clone(items), unread: unread, size: len(name) + len("{}")}
	for _, item := range items {
		v.size += len(item.Name) + item.Value.size + len(": ")
	}
	return v
}

// at returns the value of the item with an index, or nil if there is none or it was not read.
func (v *Value) at(index int) *Value {
	if v == nil || index < v.unread || index >= v.length() {
		return nil
	}
	return v.items[index-v.unread].Value
}

// Equal reports whether two values are the same. Either may be nil.
func Equal(a, b *Value) bool {
	if a == b || a == nil || b == nil {
		return a == b
	}
	return a.kind == b.kind && a.text == b.text && a.unread == b.unread && slices.EqualFunc(a.items, b.items, equalItems)
}

func equalItems(a, b Item) bool { return a.Name == b.Name && Equal(a.Value, b.Value) }
