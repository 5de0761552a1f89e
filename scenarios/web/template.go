package web

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"strconv"
	"strings"
)

// words has the values of the words that [Request] describes.
type words struct {
	Thing
	inURL   bool                  // elsewhere {location} and {page} stay, since they are also selections of GraphQL
	cookies func() []*http.Cookie // nil in the URL, on which they depend
}

// fill replaces the words in a text that is not sent.
func (t Thing) fill(template string) (string, error) {
	return words{Thing: t}.replace(template, verbatim)
}

// fillURL replaces the words in a URL, with a function that escapes those in its path.
func (t Thing) fillURL(template string, inPath func(string) string) (string, error) {
	escape := func(before, value string) string { return t.escapeInURL(before, value, inPath) }
	return words{Thing: t, inURL: true}.replace(template, escape)
}

// replace replaces the words in a template. Other braces stay, since bodies have them.
func (w words) replace(template string, escape escaper) (string, error) {
	var filled strings.Builder
	for {
		before, word, after, found := cutWord(template)
		filled.WriteString(before)
		if !found {
			return filled.String(), nil
		}
		value, known, err := w.value(word)
		if word == "offset" && !w.inURL && followsKey(before) {
			value, known = w.page.offsetValue(), true
		}
		if err != nil {
			return "", fmt.Errorf("{%s}: %w", word, err)
		}
		if known {
			filled.WriteString(escape(filled.String(), w.forgery.apply(word, value)))
		} else {
			filled.WriteString("{" + word + "}")
		}
		template = after
	}
}

// followsKey reports whether a text ends where a value begins. Elsewhere in a body, {offset} may be a selection of GraphQL.
func followsKey(before string) bool {
	before = strings.TrimRight(before, ` "`)
	return strings.HasSuffix(before, ":") || strings.HasSuffix(before, "=")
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
func (w words) value(word string) (value string, known bool, err error) {
	source, path, _ := strings.Cut(word, ".")
	switch {
	case word == "name":
		value = w.Name
	case source == "name" && isNumber(path):
		value, err = w.member(path)
	case word == "host" && w.Host == "":
		err = errors.New("Service.Hosts is empty: list the servers there")
	case word == "host":
		value = w.Host
	case source == "created":
		value, err = w.created(path)
	case word == "location" && w.inURL:
		value, err = w.location()
	case source == "login" && path != "" && !strings.ContainsAny(w.Login, "{[<"): // the answer may be the secret itself
		err = errors.New("the answer is no JSON object: want {login}, which is all of it")
	case source == "login":
		value, err = field(w.Login, path)
	case source == "page" && (w.inURL || path != ""):
		value = w.page.value(path)
	case word == "offset" && w.inURL:
		value = w.page.offsetValue()
	case source == "cookie" && path != "" && w.cookies != nil:
		value, err = w.cookie(path)
	default:
		return "", false, nil
	}
	return value, true, err
}

// A missingIDError says that the answer to Create lacks what another call needs, so that call was not made.
type missingIDError struct{ error }

func lacksID(err error) bool {
	_, ok := errors.AsType[missingIDError](err)
	return ok
}

func (w words) created(path string) (string, error) {
	value, err := field(w.Created, path)
	if err != nil && w.Location != "" {
		err = fmt.Errorf("%w; {location} would be its header Location", err)
	}
	if err != nil {
		return "", missingIDError{err}
	}
	return value, nil
}

func (w words) location() (string, error) {
	if w.Location == "" {
		return "", missingIDError{errors.New("the answer to the creation has no such header")}
	}
	return w.Location, nil
}

func (w words) cookie(name string) (string, error) {
	for _, cookie := range w.cookies() {
		if cookie.Name == name {
			return cookie.Value, nil
		}
	}
	return "", fmt.Errorf("the client has no such cookie, which Service.Login should get: %w", fs.ErrPermission)
}

// parseJSON returns the value with which a text begins.
func parseJSON(text string) (value any, ok bool) {
	decoder := json.NewDecoder(strings.NewReader(text))
	decoder.UseNumber() // IDs may have more digits than a float
	err := decoder.Decode(&value)
	return value, err == nil
}

// field returns the value in a JSON answer that has a path such as "data.0.id", or the whole answer for the path "".
func field(answer, path string) (string, error) {
	if path == "" {
		return strings.TrimSpace(answer), nil
	}
	value, ok := parseJSON(answer)
	if !ok {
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
		if index < 0 {
			index += len(value)
		}
		if err == nil && index >= 0 && index < len(value) {
			return value[index]
		}
	}
	return nil
}

// unknownWord returns the first word in braces that looks like one to be replaced, but is none, or "".
func unknownWord(template string) string {
	sample := words{inURL: true}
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
