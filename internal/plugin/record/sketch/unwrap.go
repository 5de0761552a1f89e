package sketch

import (
	"cmp"
	"slices"
	"strings"
)

// Unwrap returns an envelope as a struct that is named by its kind, with the fields of what it carries: Vote{From:a Term:2} in
// place of Packet{From:a Body:{Type:Vote Term:2}}. It returns nil if it can't find the kind in the message.
func Unwrap(message *Value, kind string) *Value {
	items, found := unwrap(message, kind, 0)
	outer, inner, hasTwo := strings.Cut(kind, ".")
	if !found && hasTwo && Unwrap(message, outer) != nil {
		items, found = unwrap(Unwrap(message, outer), inner, 0)
	}
	if !found {
		return nil
	}
	return reuse(Value{kind: structKind, text: kind, typ: message.typ, items: items}, nil)
}

// unwrap returns the fields of a struct without the one that names the kind. The part that has that one is replaced by its
// own fields.
func unwrap(v *Value, kind string, depth int) (items []Item, found bool) {
	const deepest = 3
	v = cmp.Or(decodeJSON(v), v)
	if v.kind != structKind && v.kind != mapKind || depth > deepest {
		return nil, false
	}
	for i, item := range v.items {
		var inside []Item
		switch {
		case item.Value.isScalar() && item.Value.text == kind:
		case item.Value.kind == structKind && (item.Name == kind || item.Value.text == kind):
			inside = item.Value.items
		default:
			continue
		}
		return slices.Concat(v.items[:i], inside, v.items[i+1:]), true
	}
	for i, item := range v.items {
		inside, found := unwrap(item.Value, kind, depth+1)
		if found {
			return slices.Concat(v.items[:i], inside, v.items[i+1:]), true
		}
	}
	return nil, false
}

// IsBinary reports whether a message is bytes that are no text, apart from a few numbers. A hash does not count, since no
// decoder could make it more readable.
func IsBinary(message *Value) bool {
	const fewFields = 3
	if message == nil || message.kind != structKind {
		return message != nil && message.binary && !isID(message.text)
	}
	hasBytes, others := false, 0
	for _, item := range message.items {
		switch {
		case item.Value.zero:
		case item.Value.binary && !isID(item.Value.text):
			hasBytes = true
		case item.Value.kind == stringKind || !item.Value.isScalar():
			return false
		default:
			others++
		}
	}
	return hasBytes && others <= fewFields
}
