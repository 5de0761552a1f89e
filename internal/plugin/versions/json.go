package versions

import (
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"unicode/utf8"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/core/engine"
)

// errNeedsCodec says that JSON can't stand in for the wire format of a message.
var errNeedsCodec = errors.New("set Version.Encode and Version.Decode")

// convertByJSON converts a message to the type that another version has for it. The result may differ from the message only
// because the types differ. So the message must first come back from JSON unchanged as its own type.
func convertByJSON(m engine.Message, target reflect.Type) (engine.Message, error) {
	// Package json finds the methods of a pointer, such as those of big.Int, only in a value that has an address.
	sent, echo := reflect.New(reflect.TypeOf(m)), reflect.New(reflect.TypeOf(m))
	sent.Elem().Set(reflect.ValueOf(m))
	data, err := json.Marshal(sent.Interface())
	if err == nil {
		err = json.Unmarshal(data, echo.Interface())
	}
	if err != nil {
		return nil, fmt.Errorf("JSON can't carry that message (%v): %w", err, errNeedsCodec)
	}
	lost := lostInJSON(sent.Elem(), echo.Elem(), engine.TypeName(m))
	if lost != "" {
		return nil, fmt.Errorf("JSON would lose %s: %w", lost, errNeedsCodec)
	}

	converted := reflect.New(target)
	err = json.Unmarshal(data, converted.Interface())
	return converted.Elem().Interface(), err
}

// lostInJSON names a part of a value that its echo from JSON lacks, or returns "". The path is that of the value in its message.
func lostInJSON(sent, echo reflect.Value, path string) string {
	if hasOwnFormat(sent.Type()) {
		return ""
	}
	switch sent.Kind() {
	case reflect.Interface, reflect.Pointer:
		switch {
		case sent.IsNil():
			return ""
		case echo.IsNil():
			return "the value of " + path
		case sent.Elem().Type() != echo.Elem().Type():
			return "the type of the value in " + path
		}
		return lostInJSON(sent.Elem(), echo.Elem(), path)
	case reflect.Struct:
		return lostInFields(sent, echo, path)
	case reflect.Slice, reflect.Array:
		return lostInElements(sent, echo, path)
	case reflect.Map:
		return lostInEntries(sent, echo, path)
	}
	switch {
	case sent.Equal(echo):
		return ""
	case sent.Kind() == reflect.String && !utf8.ValidString(sent.String()):
		return "the bytes of " + path + " that are not UTF-8"
	}
	return "the value of " + path
}

// hasOwnFormat reports whether a type decides by itself what it keeps, as a time does.
func hasOwnFormat(t reflect.Type) bool {
	pointer := reflect.PointerTo(t)
	return pointer.Implements(reflect.TypeFor[json.Marshaler]()) || pointer.Implements(reflect.TypeFor[encoding.TextMarshaler]())
}

func lostInFields(sent, echo reflect.Value, path string) string {
	for field, value := range sent.Fields() {
		if field.Tag.Get("json") == "-" || value.IsZero() {
			continue
		}
		if !field.IsExported() && !field.Anonymous {
			return "the unexported field " + path + "." + field.Name
		}
		lost := lostInJSON(value, echo.FieldByIndex(field.Index), path+"."+field.Name)
		if lost != "" {
			return lost
		}
	}
	return ""
}

func lostInElements(sent, echo reflect.Value, path string) string {
	if sent.Len() != echo.Len() {
		return "the value of " + path
	}
	if sent.Type().Elem() == reflect.TypeFor[byte]() { // there may be millions, and they are all kept
		return ""
	}
	for i := range sent.Len() {
		lost := lostInJSON(sent.Index(i), echo.Index(i), path)
		if lost != "" {
			return lost
		}
	}
	return ""
}

func lostInEntries(sent, echo reflect.Value, path string) string {
	if hasOwnFormat(sent.Type().Key()) && sent.Len() == echo.Len() { // such keys need not be equal to their echoes
		return ""
	}
	losses := make(map[string]bool)
	for key, value := range sent.Seq2() { // the order does not matter, since the losses are sorted
		found := echo.MapIndex(key)
		if !found.IsValid() {
			return "a key of " + path
		}
		losses[lostInJSON(value, found, path)] = true
	}
	delete(losses, "")
	if len(losses) == 0 {
		return ""
	}
	return sorted.Keys(losses)[0]
}
