// Package jsonfile reads and writes JSON files. It rewrites errors of encoding/json for people who edit them by hand:
// which line is wrong, what it has, and what it should have.
package jsonfile

import (
	"bytes"
	"cmp"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strings"
)

// At returns err, explained, with the number of the line in data where it
// occurred. If err has no position of its own, At uses offset.
func At(data []byte, offset int64, err error) error {
	var syntax *json.SyntaxError
	var field *json.UnmarshalTypeError
	switch {
	case errors.As(err, &syntax):
		offset = syntax.Offset
		if syntax.Error() == "unexpected end of JSON input" {
			err = io.ErrUnexpectedEOF
		} else if at := offset - 1; at >= 0 && at < int64(len(data)) {
			err = cmp.Or(mistyped(data[at:], syntax.Error()), err)
		}
	case errors.As(err, &field) && err == error(field):
		offset = field.Offset
	}
	line := 1 + bytes.Count(data[:min(max(int(offset), 0), len(data))], []byte("\n"))
	return fmt.Errorf("line %d: %w", line, Explain(err))
}

// Explain rewrites err without the names of Go types and packages.
func Explain(err error) error {
	var field *json.UnmarshalTypeError
	switch {
	case errors.As(err, &field):
		name := field.Field[strings.LastIndexByte(field.Field, '.')+1:]
		if name == "" {
			name = "this"
		}
		return fmt.Errorf("%s is %s: want %s", name, found(field), wanted(field))
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return errors.New("unexpected end of file")
	default:
		return withoutPrefix{err}
	}
}

// withoutPrefix is an error of encoding/json without the prefix "json: ".
type withoutPrefix struct{ error }

func (e withoutPrefix) Error() string { return strings.TrimPrefix(e.error.Error(), "json: ") }
func (e withoutPrefix) Unwrap() error { return e.error }

// found returns the JSON value that has the wrong type: a number itself, and "a string"
// or "an object" for others.
func found(err *json.UnmarshalTypeError) string {
	if number, ok := strings.CutPrefix(err.Value, "number "); ok {
		return number
	}
	if strings.ContainsAny(err.Value[:1], "ao") {
		return "an " + err.Value
	}
	return "a " + err.Value
}

// wanted returns the JSON type that a Go type is decoded from, or the range of an integer
// that is too large or too small.
func wanted(err *json.UnmarshalTypeError) string {
	number, ok := strings.CutPrefix(err.Value, "number ")
	if !ok || strings.ContainsAny(number, ".eE") {
		return typeName(err.Type)
	}
	bits := err.Type.Bits()
	if err.Type.Kind() >= reflect.Uint {
		return fmt.Sprintf("0 to %d", uint64(1)<<bits-1)
	}
	return fmt.Sprintf("%d to %d", int64(-1)<<(bits-1), int64(1)<<(bits-1)-1)
}

func typeName(t reflect.Type) string {
	if reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]()) {
		return "a string"
	}
	switch t.Kind() {
	case reflect.Struct, reflect.Map:
		return "an object"
	case reflect.Slice, reflect.Array:
		return "an array"
	case reflect.String:
		return "a string"
	case reflect.Bool:
		return "true or false"
	case reflect.Pointer:
		return typeName(t.Elem())
	default:
		return "an integer"
	}
}

// RepeatedField returns the name of a field that an object in data has twice, and where
// the second one is. Package json ignores the first one, and the case of names. The name
// is "" if there is none, or if data is invalid.
func RepeatedField(data []byte) (name string, offset int64) {
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	type value struct {
		fields map[string]bool // nil for an array
		key    bool            // the next token is the name of a field
	}
	open := []value{{}}
	for {
		token, err := decoder.Token()
		if err != nil {
			return "", 0
		}
		inner := &open[len(open)-1]
		text, _ := token.(string)
		switch {
		case token == json.Delim('}'), token == json.Delim(']'):
			open = open[:len(open)-1]
			continue
		case inner.key:
			folded := strings.ToLower(strings.ToUpper(text))
			if inner.fields[folded] {
				return text, decoder.InputOffset()
			}
			inner.fields[folded], inner.key = true, false
			continue
		}
		inner.key = inner.fields != nil
		switch token {
		case json.Delim('{'):
			open = append(open, value{make(map[string]bool), true})
		case json.Delim('['):
			open = append(open, value{})
		}
	}
}
