package envelope

import "strings"

// openJSON returns the label of a JSON object: the value of a key such as "type", the label of an object under a key such
// as "body", or the only key of an object such as {"Vote":{"term":1}}. It does not check that the text is valid.
func openJSON(text string, depth int) Label {
	// A label is seldom far from the start, and a large snapshot should not be read each time that it is sent.
	const mostBytes = 16 << 10
	rest, isObject := strings.CutPrefix(skipSpace(text[:min(len(text), mostBytes)]), "{")
	if !isObject || depth > maxDepth {
		return Label{}
	}
	var ofBody, ofOnlyKey Label
	for members := 0; ; members++ {
		var key, value string
		key, value, rest = cutMember(rest)
		if value == "" {
			break
		}
		ofOnlyKey = Label{}
		switch {
		case value[0] != '{' && value[0] != '[' && value != "null" && isOneOf(key, tagNames):
			return Label{own: word{text: strings.Trim(value, `"`)}}
		case value[0] != '{':
		case isOneOf(key, bodyNames) && ofBody == Label{}:
			ofBody = openJSON(value, depth+1)
		case members == 0:
			ofOnlyKey = Label{own: word{text: key}}
		}
	}
	if ofBody != (Label{}) {
		return ofBody
	}
	return ofOnlyKey
}

// cutMember returns the next key and value of an object, and what follows them. The value is "" if there is none.
func cutMember(text string) (key, value, rest string) {
	key, rest = cutValue(strings.TrimPrefix(skipSpace(text), ","))
	rest, hasColon := strings.CutPrefix(skipSpace(rest), ":")
	if !hasColon {
		return "", "", ""
	}
	value, rest = cutValue(rest)
	return strings.Trim(key, `"`), value, rest
}

// cutValue splits a text after its first value. One that does not end takes all of it.
func cutValue(text string) (value, rest string) {
	text = skipSpace(text)
	depth, inString := 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case inString && c == '\\':
			i++
		case c == '"':
			inString = !inString
		case inString:
		case c == '{' || c == '[':
			depth++
		case depth > 0 && (c == '}' || c == ']'):
			depth--
		case depth == 0 && strings.IndexByte(",:}] \t\r\n", c) >= 0:
			return text[:i], text[i:]
		}
	}
	return text, ""
}

func skipSpace(text string) string { return strings.TrimLeft(text, " \t\r\n") }
