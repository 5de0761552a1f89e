package sketch

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// Limits of what is read of a server. They bound the time for each of its events.
const (
	maxValues   = 200
	maxEntries  = 100 // a larger map is only counted, and of a larger slice only the end is read
	maxElements = 3   // of a collection that fits on one line
	maxDepth    = 4
	maxText     = 24
)

// A value is something that a server holds, named as Go would: "votes[2]" or "current.phase".
type value struct{ name, text string }

// A reader lists the values of one server.
type reader struct {
	pkg    string // that of the server's type
	values []value
}

// valuesOf returns the numbers, texts and truth values in the struct of a server, and in its maps, slices and structs.
func valuesOf(server any) []value {
	v := reflect.Indirect(reflect.ValueOf(server))
	if v.Kind() != reflect.Struct {
		return nil
	}
	r := reader{pkg: v.Type().PkgPath()}
	r.readStruct("", v, 0)
	return r.values
}

func (r *reader) read(name string, v reflect.Value, depth int) {
	if depth > maxDepth || len(r.values) >= maxValues {
		return
	}
	text := scalar(v)
	switch {
	case v.Kind() == reflect.String && v.Len() > 0 && redact.IsSecret(name):
		r.values = append(r.values, value{name, redact.Mask})
	case text != "":
		r.values = append(r.values, value{name, text})
	case v.Kind() == reflect.Struct && r.isOwn(v.Type()):
		r.readStruct(name+".", v, depth)
	case v.Kind() == reflect.Pointer && r.isOwn(v.Type().Elem()) && v.IsNil():
		r.values = append(r.values, value{name, "nil"})
	case v.Kind() == reflect.Pointer && r.isOwn(v.Type().Elem()):
		r.read(name, v.Elem(), depth+1)
	case v.Kind() == reflect.Map, v.Kind() == reflect.Slice, v.Kind() == reflect.Array:
		r.readCollection(name, v, depth)
	}
}

// isOwn reports whether a type is the server's business. Those of other packages, such as locks, timers and files, would
// fill its card with their insides.
func (r *reader) isOwn(t reflect.Type) bool { return t.PkgPath() == r.pkg || t.PkgPath() == "" }

func (r *reader) readStruct(prefix string, v reflect.Value, depth int) {
	for i := range v.NumField() {
		field, inner := v.Type().Field(i), reflect.Indirect(v.Field(i))
		if field.Anonymous && inner.Kind() == reflect.Struct && r.isOwn(inner.Type()) && depth < maxDepth {
			r.readStruct(prefix, inner, depth+1)
			continue
		}
		r.read(prefix+field.Name, v.Field(i), depth+1)
	}
}

// An entry is an element of a map or a slice.
type entry struct {
	key     string
	element reflect.Value
}

func (r *reader) readCollection(name string, v reflect.Value, depth int) {
	entries := entriesOf(v)
	line := oneLine(v, entries)
	if line != "" {
		r.values = append(r.values, value{name, line})
		return
	}
	before := len(r.values)
	// The last entries are mostly the latest, and the limit on values must not leave out those.
	for _, e := range slices.Backward(entries) {
		start := len(r.values)
		r.read(name+"["+e.key+"]", e.element, depth)
		slices.Reverse(r.values[start:])
	}
	slices.Reverse(r.values[before:])
	if v.Len() > maxElements || len(r.values) == before {
		r.values = slices.Insert(r.values, before, value{name, prose.Count(v.Len(), "item")})
	}
}

// entriesOf returns the entries of a collection in order. It returns none of a map that is large or has keys without a
// text, since any selection would depend on the order of the map.
func entriesOf(v reflect.Value) (entries []entry) {
	if v.Kind() != reflect.Map {
		for i := max(0, v.Len()-maxEntries); i < v.Len(); i++ {
			entries = append(entries, entry{strconv.Itoa(i), v.Index(i)})
		}
		return entries
	}
	if v.Len() > maxEntries {
		return nil
	}
	for key, element := range v.Seq2() {
		entries = append(entries, entry{keyText(key), element})
	}
	// Of two numbers, the shorter is the smaller.
	slices.SortFunc(entries, func(a, b entry) int { return cmp.Or(len(a.key)-len(b.key), strings.Compare(a.key, b.key)) })
	for i, e := range entries {
		if e.key == "" || i > 0 && e.key == entries[i-1].key {
			return nil
		}
	}
	return entries
}

// keyText returns the key of a map without quotes, or "" if it is neither a scalar nor a struct of them.
func keyText(key reflect.Value) string {
	if key.Kind() != reflect.Struct {
		text := scalar(key)
		return cmp.Or(strings.ReplaceAll(text, `"`, ""), text)
	}
	var parts []string
	for i := range key.NumField() {
		parts = append(parts, keyText(key.Field(i)))
	}
	return strings.Join(parts, " ")
}

// oneLine returns a collection that is empty, has bytes, or is a short list or set of scalars. Otherwise it returns "".
func oneLine(v reflect.Value, entries []entry) string {
	element := v.Type().Elem()
	switch {
	case v.Len() == 0:
		return "empty"
	case element.Kind() == reflect.Uint8 && element.PkgPath() == "" && v.Kind() != reflect.Map:
		return prose.Count(v.Len(), "byte")
	case v.Len() > maxElements || len(entries) == 0:
		return ""
	}
	var texts []string
	for _, e := range entries {
		isMember := element.Size() == 0 || element.Kind() == reflect.Bool && e.element.Bool()
		switch {
		case v.Kind() == reflect.Map && isMember:
			texts = append(texts, e.key)
		case v.Kind() != reflect.Map && scalar(e.element) != "":
			texts = append(texts, scalar(e.element))
		default:
			return ""
		}
	}
	return strings.Join(texts, ", ")
}

// scalar returns a number, a text or a truth value, and "" for other values. The constants of a type with a method
// String have their names.
func scalar(v reflect.Value) string {
	isInteger := v.CanInt() || v.CanUint() && v.Kind() != reflect.Uintptr
	switch {
	case isInteger && v.Type().Implements(reflect.TypeFor[fmt.Stringer]()):
		// The methods of an unexported field can't be called, but those of a copy can.
		own := reflect.New(v.Type()).Elem()
		if v.CanInt() {
			own.SetInt(v.Int())
		} else {
			own.SetUint(v.Uint())
		}
		return shortened(fmt.Sprint(own.Interface())) // which recovers if the method panics
	case isInteger, v.CanFloat(), v.Kind() == reflect.Bool:
		return fmt.Sprint(v)
	case v.Kind() == reflect.String:
		return strconv.Quote(shortened(redact.Text(v.String())))
	}
	return ""
}

func shortened(text string) string {
	if len(text) <= maxText {
		return text
	}
	return strings.ToValidUTF8(text[:maxText], "") + "…"
}
