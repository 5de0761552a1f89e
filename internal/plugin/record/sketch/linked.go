package sketch

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/sorted"
)

// Objects that point to others of their type form lists, trees and graphs. If they were nested as they point to each other,
// each insertion would move the rest. So a state has a table for each such type, as if it were one more field, and a pointer
// is printed as the path of its target: "Item[3].next nil → Item[7]".

// A table has the linked objects of one type.
type table struct {
	info    *typeInfo
	keys    map[string]bool
	entries []Item
	last    int // the highest number that is a key
}

// isLinked reports whether a struct has pointers to its own type.
func isLinked(t reflect.Type) bool {
	const deepest = 4
	var leadsBack func(part reflect.Type, depth int) bool
	leadsBack = func(part reflect.Type, depth int) bool {
		switch {
		case depth > deepest:
			return false
		case part.Kind() == reflect.Pointer:
			return part.Elem() == t
		case part.Kind() == reflect.Slice, part.Kind() == reflect.Array, part.Kind() == reflect.Map:
			return leadsBack(part.Elem(), depth+1)
		case part.Kind() != reflect.Struct:
			return false
		}
		for i := range part.NumField() {
			if leadsBack(part.Field(i).Type, depth+1) {
				return true
			}
		}
		return false
	}
	// A message that can carry others is still a value, which a node replaces as a whole.
	return t.Name() != "" && !isProtobuf(t) && leadsBack(t, 0)
}

// refer returns what stands for a pointer to a linked object.
func (r *reader) refer(v reflect.Value, at place, old *Value) *Value {
	if at.secret {
		return stringValue("secret", at, old)
	}
	return word(r.pathOf(v), old)
}

// pathOf returns the place of a linked object in its table, and has it read later if it is new.
func (r *reader) pathOf(v reflect.Value) string {
	t := r.tableOf(v)
	o, before := r.meet(v)
	if !before {
		o.key = t.unusedKey(cmp.Or(o.key, r.ownKey(v.Elem(), t.info)))
		r.pending = append(r.pending, v)
	}
	return t.info.name + "[" + o.key + "]"
}

func (r *reader) tableOf(v reflect.Value) *table {
	info := r.typeInfo(v.Type().Elem())
	for _, t := range r.tables {
		if t.info == info {
			return t
		}
	}
	t := &table{info: info, keys: make(map[string]bool)}
	//seedbed:allow the highest is the same in any order
	for p, o := range r.former {
		digits, isNumber := strings.CutPrefix(o.key, "#")
		if isNumber && p.to == v.Type() {
			number, _ := strconv.Atoi(digits) // 0 for an object's own key that only looks like one
			t.last = max(t.last, number)
		}
	}
	r.tables = append(r.tables, t)
	return t
}

// ownKey returns a short ID that an object has in a field, or "". With it the object has the same name on all nodes.
func (r *reader) ownKey(v reflect.Value, info *typeInfo) string {
	const longest, ofHash = 24, 10
	for _, f := range info.fields {
		field, err := v.FieldByIndexErr(f.index)
		if err != nil || !slices.Contains([]string{"id", "key", "hash", "name"}, strings.ToLower(f.name)) {
			continue
		}
		id := r.read(exported(field), place{depth: maxDepth - 2}, nil)
		if id == nil || id.isScalar() && id.text == "" {
			continue
		}
		parts := []string{id.text}
		for _, part := range id.items {
			parts = append(parts, part.Value.text)
		}
		key := strings.Trim(strings.Join(parts, ","), ",")
		if len(key) > longest {
			key = strings.ToValidUTF8(key[:ofHash], "") + "…"
		}
		if !strings.ContainsFunc(key, needsQuotes) {
			return key
		}
	}
	return ""
}

// unusedKey returns the wanted key, unless that is "" or taken. Then it returns a number.
func (t *table) unusedKey(wanted string) string {
	for wanted == "" || t.keys[wanted] {
		t.last++
		wanted = fmt.Sprint("#", t.last)
	}
	t.keys[wanted] = true
	return wanted
}

// withTables reads the linked objects to which a state has pointers, and returns it with their tables.
func (r *reader) withTables(state, old *Value) *Value {
	if state == nil || len(r.pending) == 0 {
		return state
	}
	next := 0
	for ; next < len(r.pending) && r.left > 0; next++ {
		v := r.pending[next]
		t, o := r.tableOf(v), r.objects[pointerOf(v)]
		at := place{depth: 1, state: true, object: o.id}
		value := r.read(v.Elem(), at, old.Field(t.info.name).entry(o.key))
		t.entries = append(t.entries, Item{o.key, cmp.Or(value, opaque)})
	}

	withTables := *state
	withTables.items = slices.Clone(state.items)
	for _, t := range r.tables {
		former := old.Field(t.info.name)
		sorted.Func(t.entries, func(a, b Item) int { return compareKeys(a.Name, b.Name) })
		entries := composite(mapKind, "", t.entries, 0, former)
		if next < len(r.pending) { // the objects that were not reached would seem to be removed
			r.skip()
			entries = word(notRead, former)
		}
		withTables.items = append(withTables.items, Item{t.info.name, entries})
	}
	return reuse(withTables, old)
}
