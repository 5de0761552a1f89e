package historyfile

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"seedbed.example/internal/base/prose"
)

// A field is a field of an event in JSON lines.
type field uint8

const (
	clientField field = iota
	atField
	eventField
	fField
	keyField
	oldField
	valueField
	fromField
	toField
	amountField
	foundField
	appliedField
	finalField
	extraField // any other
)

var fieldNames = [extraField]string{
	"client", "at", "event", "f", "key", "old", "value", "from", "to", "amount", "found", "applied", "final",
}

func (f field) String() string { return fieldNames[f] }

// fieldNamed is a switch, since that is faster than a map or a loop.
func fieldNamed(name []byte) field {
	switch string(name) {
	case "client":
		return clientField
	case "at":
		return atField
	case "event":
		return eventField
	case "f":
		return fField
	case "key":
		return keyField
	case "old":
		return oldField
	case "value":
		return valueField
	case "from":
		return fromField
	case "to":
		return toField
	case "amount":
		return amountField
	case "found":
		return foundField
	case "applied":
		return appliedField
	case "final":
		return finalField
	default:
		return extraField
	}
}

// A fieldSet has a bit for each field.
type fieldSet uint16

func (s fieldSet) has(f field) bool { return s&(1<<f) != 0 }

// callFields has the fields that the call of each function needs.
var callFields = func() (sets [len(functions)]fieldSet) {
	for f := range functions {
		for _, name := range functions[f].input {
			sets[f] |= 1 << fieldNamed([]byte(name))
		}
	}
	return sets
}()

// synonyms are what other formats call the fields.
var synonyms = map[string][]string{
	"seedbed-history": {"seedbed", "version"},
	"client":          {"process", "clientid", "thread", "worker"},
	"at":              {"time", "timestamp", "ts", "t"},
	"event":           {"type"},
	"f":               {"op", "operation", "function", "fn"},
	"key":             {"k", "keyname", "register", "object"},
	"old":             {"expected", "oldvalue"},
	"value":           {"v", "val", "new", "newvalue", "result"},
	"amount":          {"delta"},
}

// misspelled returns an error if an object has another field that was probably meant to be the one
// with this name, which it lacks.
func misspelled(object *value, name string) error {
	for i := 0; i < len(object.items); i += 2 {
		other := object.items[i].text
		if string(other) != name && fieldNamed(other) == extraField && resembles(other, name) {
			return fmt.Errorf("unknown field %s: want %q", prose.Excerpt(string(other)), name)
		}
	}
	return nil
}

// resembles reports whether a word is a name except for case, punctuation or one typing error, or
// is a synonym of it.
func resembles(word []byte, name string) bool {
	a, b := letters(string(word)), letters(name)
	if a == b || slices.Contains(synonyms[name], a) {
		return true
	}
	if len(b) < 3 {
		return false
	}
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return len(a) <= 1 && len(b) <= 1 || len(a) == 2 && len(b) == 2 && a[0] == b[1] && a[1] == b[0]
}

// letters returns the letters and digits of a name in lower case.
func letters(name string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
			return -1
		}
		return unicode.ToLower(r)
	}, name)
}

// describe names a value of the wrong type.
func describe(v *value) string {
	switch v.kind {
	case nilValue:
		return "null"
	case numberValue:
		return "a number " + strings.Trim(v.excerpt(), `"`)
	case jsonString:
		return "a string " + v.excerpt()
	case sequenceValue:
		return "an array"
	case mapValue:
		return "an object"
	default:
		return string(v.text)
	}
}

// jsonInteger returns the integer in a field. It may be a string, as JavaScript and Protocol
// Buffers write integers of 64 bits.
func jsonInteger(v *value, name string) (int64, error) {
	if n, ok := parseInteger(v.text); ok {
		return n, nil
	}
	return 0, fmt.Errorf("field %q is %s: want an integer of at most 64 bits", name, describe(v))
}

func jsonBool(v *value, f field) (bool, error) {
	if text := string(v.text); text != "true" && text != "false" {
		return false, fmt.Errorf("field %q is %s: want true or false", f, describe(v))
	}
	return v.text[0] == 't', nil
}

// isZero reports whether a field says nothing, as the unused fields of a struct do.
func isZero(v *value) bool {
	return v.isNil() || v.kind == jsonString && len(v.text) == 0 ||
		v.kind == numberValue && string(v.text) == "0" || v.kind == symbolValue && !v.isTrue()
}
