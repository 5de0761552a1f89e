package sketch

import (
	"fmt"
	"reflect"
)

// readLabel reads a struct of scalars that has a method String. A state spells it as messages do, so that a reader can search a report
// for it. The method may leave out a field, so the value also keeps the fields, which are shown if only they have changed.
func (r *reader) readLabel(v reflect.Value, info *typeInfo, at place, old *Value) *Value {
	text := fmt.Sprint(v.Interface()) // which recovers if the method panics
	if len(text) > maxText/2 {
		return r.readStruct(addressable(v), info, at, old)
	}
	fields := r.readStruct(addressable(v), info, at, nil)
	return reuse(Value{kind: wordKind, text: text, raw: text + fields.String(), zero: v.IsZero()}, old)
}

// tellLabelsApart adds their fields to the keys of a map that have the same text.
func (r *reader) tellLabelsApart(entries []mapEntry, at place) {
	count := make(map[string]int)
	for _, e := range entries {
		count[e.text]++
	}
	left := r.left
	for i, e := range entries {
		if count[e.text] > 1 {
			r.left = listEnd // the same for each key, in whatever order they come
			entries[i].text = r.read(e.key, place{depth: at.depth + 1, key: true}, nil).exactText(e.text)
		}
	}
	r.left = left
}

// exactText returns all that is known of a label, or a text if the value is none.
func (v *Value) exactText(text string) string {
	if v == nil || v.raw == "" {
		return text
	}
	return v.raw
}
