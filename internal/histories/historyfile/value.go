package historyfile

import (
	"bytes"
	"cmp"
	"math"
	"slices"
	"strconv"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/sorted"
)

// A value is one value in EDN or JSON. The zero value is nil. It refers to the buffers of its
// parser, so it is valid only until the next event is read.
type value struct {
	kind valueKind
	set  bool   // of a sequence: whether its order has no meaning
	text []byte // of a scalar: the contents of a string, a normalized number, a keyword with its colon
	// The list that a step has read may have a text instead: see [parser.plainVector].
	items []value // of a list, vector, set or map, with the keys and values of a map alternating
}

type valueKind uint8

const (
	nilValue    valueKind = iota // also null, and a field that is missing
	symbolValue                  // also true, false and characters
	keywordValue
	numberValue
	stringValue
	jsonString    // which may stand for a keyword
	sequenceValue // a list, a vector, a set or an array
	mapValue
)

// absent stands for a field that an event does not have. Nothing modifies it.
var absent = new(value)

func (v *value) isNil() bool { return v.kind == nilValue }

func (v *value) isScalar() bool { return v.kind != nilValue && v.kind < sequenceValue }

func (v *value) isTrue() bool { return v.kind == symbolValue && string(v.text) == "true" }

// isPair reports whether the value can be [KEY VALUE].
func (v *value) isPair() bool {
	return v.kind == sequenceValue && !v.set && len(v.items) == 2 && v.items[0].isScalar()
}

// item returns an item of a collection, or nil if it is too short.
func (v *value) item(i int) *value {
	if i < len(v.items) {
		return &v.items[i]
	}
	return absent
}

// name returns a keyword without its colon, or the string that JSON has for one. Some converters keep the colon in that string.
func (v *value) name() []byte {
	switch v.kind {
	case keywordValue:
		return v.text[1:]
	case jsonString:
		return bytes.TrimPrefix(v.text, []byte(":"))
	default:
		return nil
	}
}

// field returns what a map has for a keyword.
func (v *value) field(name string) *value {
	for i := 0; v.kind == mapValue && i < len(v.items); i += 2 {
		if string(v.items[i].name()) == name {
			return &v.items[i+1]
		}
	}
	return absent
}

// integer returns a number that is an integer of 64 bits.
func (v *value) integer() (int64, bool) {
	if v.kind != numberValue {
		return 0, false
	}
	return parseInteger(v.text)
}

// parseInteger is [strconv.ParseInt] for bytes, without a plus sign.
func parseInteger(text []byte) (int64, bool) {
	digits, negative := text, len(text) > 0 && text[0] == '-'
	if negative {
		digits = text[1:]
	}
	if len(digits) == 0 || len(digits) > len("9223372036854775807") {
		return 0, false
	}
	var n uint64
	for _, c := range digits {
		if !isDigit(c) {
			return 0, false
		}
		n = 10*n + uint64(c-'0')
	}
	if negative {
		return -int64(n), n <= -math.MinInt64
	}
	return int64(n), n <= math.MaxInt64
}

func isDigit(c byte) bool { return c-'0' < 10 }

// isPlainInteger reports whether text is an integer in its usual form.
func isPlainInteger(text []byte) bool {
	digits := text
	if len(text) > 0 && text[0] == '-' {
		digits = text[1:]
	}
	for _, c := range digits {
		if !isDigit(c) {
			return false
		}
	}
	return len(digits) > 0 && (digits[0] != '0' || len(text) == 1)
}

// unquoted returns the value as the name of an object, or as an integer. Keys of JSON objects are
// always strings, so there "1" is the same as 1.
func (v *value) unquoted() *value {
	if v.kind == jsonString && isPlainInteger(v.text) {
		return &value{kind: numberValue, text: v.text}
	}
	return v
}

// String returns the value in the notation of EDN. Lists become vectors, and maps and sets are
// sorted, so that equal values have the same text.
func (v *value) String() string { return string(v.appendTo(nil)) }

func (v *value) appendTo(text []byte) []byte {
	switch v.kind {
	case nilValue:
		return append(text, "nil"...)
	case stringValue, jsonString:
		if bytes.ContainsFunc(v.text, func(r rune) bool { return r < ' ' || r > '~' || r == '"' || r == '\\' }) {
			return strconv.AppendQuote(text, string(v.text))
		}
		return append(append(append(text, '"'), v.text...), '"')
	case mapValue:
		return appendSorted(text, v.items, 2)
	case sequenceValue:
		if v.set {
			return appendSorted(append(text, '#'), v.items, 1)
		}
		if v.text != nil {
			return append(text, v.text...)
		}
		return appendVector(text, v.items)
	default:
		return append(text, v.text...)
	}
}

func appendVector(text []byte, items []value) []byte {
	return append(appendItems(append(text, '['), items), ']')
}

func appendItems(text []byte, items []value) []byte {
	for i := range items {
		if i > 0 {
			text = append(text, ' ')
		}
		text = items[i].appendTo(text)
	}
	return text
}

// appendSorted appends the entries of a map or a set, each of which is a number of items.
func appendSorted(text []byte, items []value, perEntry int) []byte {
	var entries [][]byte
	for entry := range slices.Chunk(items, perEntry) {
		entries = append(entries, appendItems(nil, entry))
	}
	sorted.Func(entries, func(a, b []byte) int { return cmp.Or(cmp.Compare(len(a), len(b)), bytes.Compare(a, b)) })
	return append(append(append(text, '{'), bytes.Join(entries, []byte(" "))...), '}')
}

// excerpt quotes the value for an error message.
func (v *value) excerpt() string {
	if v.kind == jsonString {
		return prose.Excerpt(string(v.text))
	}
	return prose.Excerpt(v.String())
}
