package sketch

import (
	"encoding/json"
	"strconv"
	"strings"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/base/sorted"
)

// decoded returns the value of a string that is a JSON object, and nil for any other value. Its structure can be shortened,
// and needs no escaped quotes.
func (cs *census) decoded(v *Value) *Value {
	if cs == nil || !mayBeJSON(v) {
		return nil
	}
	decoded, known := cs.json[v.text]
	if !known {
		decoded = decodeJSON(v)
		cs.json[v.text] = decoded
	}
	return decoded
}

func mayBeJSON(v *Value) bool {
	const largest = 64 << 10
	return v.kind == stringKind && len(v.text) <= largest && strings.HasPrefix(v.text, "{") && strings.Contains(v.text, `":`)
}

// decodeJSON returns nil unless a value is a string with a JSON object. One that is nested very deeply stays a string:
// comparing and printing it would take quadratic time, and its paths would be longer than its text.
func decodeJSON(v *Value) *Value {
	const deepest = 32
	if !mayBeJSON(v) || depthOfJSON(v.text) > deepest || !json.Valid([]byte(v.text)) {
		return nil
	}
	decoder := json.NewDecoder(strings.NewReader(v.text))
	decoder.UseNumber()
	return nextJSON(decoder, place{})
}

// depthOfJSON returns how deeply the objects and arrays of a text are nested.
func depthOfJSON(text string) (deepest int) {
	depth, inString := 0, false
	for i := 0; i < len(text); i++ {
		c := text[i]
		switch {
		case c == '\\':
			i++
		case c == '"':
			inString = !inString
		case inString:
		case c == '{' || c == '[':
			depth++
			deepest = max(deepest, depth)
		case c == '}' || c == ']':
			depth--
		}
	}
	return deepest
}

// nextJSON reads a value from JSON that is valid.
func nextJSON(decoder *json.Decoder, at place) *Value {
	token, _ := decoder.Token()
	switch token := token.(type) {
	case json.Delim:
		return restOfJSON(decoder, token, at)
	case string:
		return stringValue(token, at, nil)
	case json.Number:
		return reuse(Value{kind: numberKind, text: token.String(), zero: token == "0"}, nil)
	case bool:
		return wordOr(!token, strconv.FormatBool(token), nil)
	}
	return wordOr(true, "null", nil)
}

// restOfJSON reads an object or an array that has begun. An object with very many keys is taken for a map.
func restOfJSON(decoder *json.Decoder, opening json.Delim, at place) *Value {
	const mostFields = 24
	var items []Item
	for decoder.More() {
		name := ""
		if opening == '{' {
			key, _ := decoder.Token()
			name = key.(string)
		}
		value := nextJSON(decoder, at.below(redact.IsSecret(name)))
		if opening == '{' && (name == "" || strings.ContainsFunc(name, needsQuotes)) {
			name = quote(name, maxText/4)
		}
		items = append(items, Item{Abridge(name, maxText/4), value})
	}
	_, _ = decoder.Token() // the closing one

	switch {
	case opening == '[':
		return composite(listKind, "", items, 0, nil)
	case len(items) > mostFields:
		sorted.Func(items, func(a, b Item) int { return compareKeys(a.Name, b.Name) })
		return composite(mapKind, "", items, 0, nil)
	}
	return composite(structKind, "", items, 0, nil)
}
