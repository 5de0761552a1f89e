package historyfile

import (
	"bytes"
	"errors"
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// ParseLiteral reads a value that is written as in the file. Strings need their quotes only in EDN and in Jepsen's logs.
func (r *Recording) ParseLiteral(text string) (Literal, error) {
	f := r.Format
	v, err := parseWhole(text, f == JSONLines || f == JepsenJSON)
	if err != nil && f == JepsenJSON {
		v, err = parseWhole(text, false)
	}
	plain := f == JSONLines || f == PorcupineKV // their strings lose the quotes
	switch {
	case err != nil && f == JSONLines:
		elements, _ := history.ParseElements(text) // or it is a string without quotes
		return Literal{Text: text, Elements: elements}, nil
	case err != nil && !plain:
		return Literal{}, err
	case err == nil && v.isNil():
		return Literal{Nil: true}, nil
	case err != nil, f == PorcupineKV && v.kind != stringValue, plain && v.kind == mapValue:
		return Literal{Text: text}, nil
	}
	spell := func(v *value) string {
		switch {
		case plain && v.isScalar():
			return string(v.text)
		case f == JepsenJSON && v.kind == keywordValue:
			v = &value{kind: jsonString, text: v.name()}
		case f == JepsenJSON && v.kind == symbolValue && !v.isTrue() && string(v.text) != "false":
			v = &value{kind: jsonString, text: v.text}
		}
		return v.String()
	}
	if v.kind != sequenceValue {
		return Literal{Text: spell(v)}, nil
	}
	elements := make([]string, len(v.items))
	for i := range v.items {
		elements[i] = spell(&v.items[i])
	}
	return Literal{Text: history.List(elements...), Elements: elements}, nil
}

// parseWhole parses a text that is one value.
func parseWhole(text string, json bool) (*value, error) {
	v, rest, err := newParser(nil, json).parseText([]byte(text))
	switch rest = bytes.TrimSpace(rest); {
	case err != nil:
		return nil, fmt.Errorf("want a value as the file has them: %w", err)
	case v == nil || v == absent:
		return nil, errors.New("want a value, or nil for none")
	case len(rest) > 0:
		return nil, fmt.Errorf("unexpected %s: want one value, and a string in double quotes", prose.Excerpt(string(rest)))
	}
	return v, nil
}
