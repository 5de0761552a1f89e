package web

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// fill replaces the words that [Request] describes. Other braces stay, since bodies have them.
func (t Thing) fill(template string) (string, error) {
	var filled strings.Builder
	for {
		before, word, after, found := cutWord(template)
		filled.WriteString(before)
		if !found {
			return filled.String(), nil
		}
		value, known, err := t.value(word)
		if err != nil {
			return "", err
		}
		if !known {
			value = "{" + word + "}"
		}
		filled.WriteString(value)
		template = after
	}
}

// cutWord cuts a text around the first pair of braces that has no other brace inside.
func cutWord(text string) (before, word, after string, found bool) {
	for end, c := range []byte(text) {
		if c != '}' {
			continue
		}
		begin := strings.LastIndexByte(text[:end], '{')
		if begin >= 0 {
			return text[:begin], text[begin+1 : end], text[end+1:], true
		}
	}
	return text, "", "", false
}

// value returns what replaces a word.
func (t Thing) value(word string) (value string, known bool, err error) {
	source, path, _ := strings.Cut(word, ".")
	switch {
	case word == "name":
		return t.Name, true, nil
	case word == "host" && t.Host == "":
		return "", true, fmt.Errorf("{host}: Service.Hosts is empty: list the servers there")
	case word == "host":
		return t.Host, true, nil
	case source == "created":
		value, err = field(t.Created, path)
	case source == "login" && path != "" && !strings.ContainsAny(t.Login, "{[<"): // the answer may be the secret itself
		err = errors.New("the answer is no JSON object: want {login}, which is all of it")
	case source == "login":
		value, err = field(t.Login, path)
	default:
		return "", false, nil
	}
	if err != nil {
		return "", true, fmt.Errorf("{%s}: %w", word, err)
	}
	return value, true, nil
}

// field returns the value in a JSON answer that has a path such as "data.0.id", or the whole answer for the path "".
func field(answer, path string) (string, error) {
	if path == "" {
		return strings.TrimSpace(answer), nil
	}
	var value any
	decoder := json.NewDecoder(strings.NewReader(answer))
	decoder.UseNumber() // IDs may have more digits than a float
	if err := decoder.Decode(&value); err != nil {
		return "", fmt.Errorf("the answer %s is no JSON", excerpt(answer))
	}
	for key := range strings.SplitSeq(path, ".") {
		value = element(value, key)
	}
	switch value.(type) {
	case string, json.Number, bool:
		return fmt.Sprint(value), nil
	}
	return "", fmt.Errorf("the answer %s has no such string or number", excerpt(answer))
}

// element returns a part of a JSON value, or nil.
func element(value any, key string) any {
	switch value := value.(type) {
	case map[string]any:
		return value[key]
	case []any:
		index, err := strconv.Atoi(key)
		if err == nil && index >= 0 && index < len(value) {
			return value[index]
		}
	}
	return nil
}

// unknownWord returns the first word in braces that looks like one to be replaced, but is none, or "".
func unknownWord(template string) string {
	sample := Thing{Host: "host"}
	for {
		_, word, after, found := cutWord(template)
		if !found {
			return ""
		}
		_, known, _ := sample.value(word)
		if !known && word != "" && !strings.ContainsAny(word, `=:"`) { // a query may have JSON or a selector
			return "{" + word + "}"
		}
		template = after
	}
}
