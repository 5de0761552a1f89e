package versions

import (
	"cmp"
	"encoding"
	"encoding/json"
	"reflect"
	"slices"
	"strings"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
)

// JSON ignores a field that the receiver's type lacks, as an old release does in production. That is no violation, but it
// may be news to the author of the field.

// A jsonField is a field of a struct that JSON carries.
type jsonField struct {
	reflect.StructField
	key string // its name in JSON
}

// A fieldCache has the fields of the types that a world has converted. Nothing ranges over it.
type fieldCache map[reflect.Type][]jsonField

// dropped returns the fields that have a value in a message, and no place in the type to which JSON has converted it. They
// are sorted, and have paths such as "Append.Entries.Term".
func (c fieldCache) dropped(sent, converted engine.Message) []string {
	search := dropSearch{fields: c, found: make(map[string]bool)}
	search.inValue(reflect.ValueOf(sent), reflect.TypeOf(converted), engine.TypeName(sent))
	return sorted.Keys(search.found)
}

// of returns the fields of a struct, with those of the structs that it embeds.
func (c fieldCache) of(t reflect.Type) []jsonField {
	fields, known := c[t]
	if known {
		return fields
	}
	var opaque [][]int // the indexes of the fields whose own fields JSON does not promote
	for _, field := range reflect.VisibleFields(t) {
		isInside := func(index []int) bool {
			return len(index) < len(field.Index) && slices.Equal(index, field.Index[:len(index)])
		}
		tag := field.Tag.Get("json")
		key, _, _ := strings.Cut(tag, ",")
		embedsStruct := field.Anonymous && withoutPointers(field.Type).Kind() == reflect.Struct
		if slices.ContainsFunc(opaque, isInside) || embedsStruct && key == "" {
			continue
		}
		opaque = append(opaque, field.Index)
		if tag != "-" && (field.IsExported() || embedsStruct) {
			fields = append(fields, jsonField{field, cmp.Or(key, field.Name)})
		}
	}
	c[t] = fields
	return fields
}

// A dropSearch compares a message with the type of another version.
type dropSearch struct {
	fields fieldCache
	found  map[string]bool // the paths of the dropped fields
}

// inValue looks at a part of the message, which has a path and is read into a type.
func (s *dropSearch) inValue(sent reflect.Value, target reflect.Type, path string) {
	target = withoutPointers(target)
	if !sent.IsValid() || withoutPointers(sent.Type()) == target || hasOwnFormat(sent.Type()) || readsOwnFormat(target) {
		return
	}
	switch sent.Kind() {
	case reflect.Interface, reflect.Pointer:
		s.inValue(sent.Elem(), target, path)
	case reflect.Struct:
		if target.Kind() == reflect.Struct {
			s.inFields(sent, target, path)
		}
	case reflect.Slice, reflect.Array, reflect.Map:
		if hasElements(target) {
			for _, element := range sent.Seq2() { // the order does not matter, since the paths are sorted
				s.inValue(element, target.Elem(), path)
			}
		}
	}
}

// inFields is inValue for two structs.
func (s *dropSearch) inFields(sent reflect.Value, target reflect.Type, path string) {
	places := s.fields.of(target)
	for _, field := range s.fields.of(sent.Type()) {
		value, err := sent.FieldByIndexErr(field.Index)
		if err != nil || value.IsZero() { // the error is for an embedded pointer that is nil
			continue
		}
		// JSON prefers the exact name, and otherwise ignores the case.
		i := slices.IndexFunc(places, func(place jsonField) bool { return place.key == field.key })
		if i < 0 {
			i = slices.IndexFunc(places, func(place jsonField) bool { return strings.EqualFold(place.key, field.key) })
		}
		if i < 0 {
			s.found[path+"."+field.Name] = true
			continue
		}
		s.inValue(value, places[i].Type, nestedPath(path, field.Name))
	}
}

// nestedPath returns the path of what is inside a field. It names no field twice, since a tree would otherwise have a path
// for each of its nodes.
func nestedPath(path, field string) string {
	outer, _, isRecursive := strings.Cut(path+".", "."+field+".")
	if isRecursive {
		return outer + "." + field
	}
	return path + "." + field
}

// readsOwnFormat reports whether a type decides by itself what it takes from JSON.
func readsOwnFormat(t reflect.Type) bool {
	pointer := reflect.PointerTo(t)
	return pointer.Implements(reflect.TypeFor[json.Unmarshaler]()) || pointer.Implements(reflect.TypeFor[encoding.TextUnmarshaler]())
}

func hasElements(t reflect.Type) bool {
	return t.Kind() == reflect.Slice || t.Kind() == reflect.Array || t.Kind() == reflect.Map
}

func withoutPointers(t reflect.Type) reflect.Type {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return t
}
