package redact

import (
	"regexp"
	"slices"
	"strings"
)

// A notation is the way in which a name is joined to its value. It says how likely the two are no part of a sentence.
type notation int

const (
	noField    notation = iota
	query               // ?name=value&
	quotedName          // "name": value
	assignment          // name=value, --name value, PASSWORD 'value'
	element             // <name>value<
	goField             // Name:value, as fmt prints structs and maps
	label               // name: value, which is a header, YAML, or a chain of errors
)

// notation returns that of the word as a name, and the text from its value on.
func (s *scanner) notation() (n notation, value string) {
	// The backslashes are those of JSON in a string, and the brackets those of user[password]=.
	afterName := strings.TrimLeft(s.rest, `\"']`)
	separator := strings.TrimLeft(afterName, " ")
	switch {
	case strings.HasPrefix(afterName, "%3D"): // a URL in a query
		return query, afterName[len("%3D"):]
	case strings.HasPrefix(separator, "=="), strings.HasPrefix(separator, ":="):
		return noField, ""
	case strings.HasPrefix(afterName, "=") && s.inQuery():
		return query, afterName[1:]
	case strings.HasPrefix(afterName, "="):
		return assignment, strings.TrimPrefix(afterName[1:], ">")
	case strings.HasPrefix(separator, "="):
		return assignment, strings.TrimLeft(separator[1:], "> ")
	case strings.HasPrefix(s.rest, ">") && endsWithAny(s.before, "<:"):
		return element, s.rest[1:]
	case strings.HasPrefix(s.word, "-") && separator != afterName && !strings.HasPrefix(separator, "-"),
		strings.EqualFold(s.word, "password") && strings.HasPrefix(s.rest, " '"):
		return assignment, separator
	case !strings.HasPrefix(separator, ":"):
		return noField, ""
	}
	value = strings.TrimLeft(separator[1:], " \t")
	switch {
	case afterName != s.rest && endsWithAny(s.before, `"'`):
		return quotedName, value
	case afterName != s.rest && !s.payload: // the end of something else, as in Get "http://a/token": EOF
		return noField, ""
	case value == separator[1:]:
		return goField, value
	}
	return label, value
}

func (s *scanner) inQuery() bool {
	return endsWithAny(s.before, "?&#") || strings.HasSuffix(s.before, `\u0026`) || strings.HasSuffix(s.before, "&amp;")
}

var (
	// Values of headers that have spaces.
	authorization = regexp.MustCompile(`^(?:[A-Z][\w-]*|bearer|basic|token) +` +
		`(?:\w+=(?:\\*"[^"\n]*"|[^\s",\\]+)(?:, *\w+=(?:\\*"[^"\n]*"|[^\s",\\]+))*|[^\s"'\x60,\\\])]+)`)
	cookies = regexp.MustCompile(`^[\w.-]+=` + cookieValue + `(?:; *[\w.-]+=` + cookieValue + `)*`)

	testName = regexp.MustCompile(`(?:^|\.)(?:Test|Fuzz)[A-Z_]`)
)

const cookieValue = `(?:\\*"[^\s"]*"|[^\s;"\x60\\]*)`

// valueOfField returns the value after the word, without its quotes, if that is a secret.
func (s *scanner) valueOfField() span {
	n, text := s.notation()
	if n == noField || !s.mayNameSecret(n) {
		return span{}
	}
	text = strings.TrimPrefix(text, "[]string")
	quote := openingQuote(text)
	text = text[len(quote):]
	// What follows a value that was cut and then hidden is no part of it. Nor is what follows a quoted URL that ends in "=".
	if strings.HasPrefix(text, Mask) || n == query && quote != "" && beginsWithAny(text, ": ,") {
		return span{}
	}

	from := len(s.rest) - len(text)
	header := s.lengthOfHeader(text)
	if quote == "" && header > 0 {
		return span{from, from + header}
	}
	length := s.lengthOfValue(n, quote, text)
	if !s.isSecretValue(n, quote != "", text[:length], text[length:]) {
		return span{}
	}
	return span{from, from + length}
}

// mayNameSecret reports whether the value of the word is worth a look.
func (s *scanner) mayNameSecret(n notation) bool {
	switch {
	case s.isCustomHeader(), n == query && endsInWord(s.word, "session", "sessionid"):
		return true
	case !isSuspect(s.word):
		return false
	case s.payload, n == query:
		return true
	case s.isPasswordOfODBC():
		return true
	case IsSecret(s.word):
		return n != label && n != goField || !endsWithAny(s.before, "/") && !testName.MatchString(s.word)
	case n == goField, s.word == "PWD": // the messages of nodes have that notation
		return false
	case n == label:
		return endsInWord(s.word, "token") && !endsWithAny(s.before, "/") && !testName.MatchString(s.word)
	}
	return true
}

// isPasswordOfODBC tells Uid=a;Pwd=b from the variable for the working directory.
func (s *scanner) isPasswordOfODBC() bool {
	return strings.EqualFold(s.word, "pwd") && endsWithAny(strings.TrimSuffix(s.before, " "), ";")
}

func (s *scanner) isCustomHeader() bool {
	return len(s.word) > 2 && strings.EqualFold(s.word[:2], "x-") && IsSecretHeader(strings.ToLower(s.word))
}

func (s *scanner) lengthOfHeader(text string) int {
	switch {
	case endsInWord(s.word, "authorization"):
		return len(authorization.FindString(text))
	case endsInWord(s.word, "cookie"):
		return len(cookies.FindString(text))
	}
	return 0
}

func (s *scanner) lengthOfValue(n notation, quote, text string) int {
	switch {
	case quote != "":
		return lengthOfString(text, quote, s.payload)
	case beginsWithAny(text, "[{"):
		if !s.payload && !IsSecret(s.word) && !s.isCustomHeader() { // a token that is a struct, or a placeholder
			return 0
		}
		return lengthOfGroup(text, s.payload || n == quotedName && beginsWithAny(text[1:], "\r\n"))
	case n == element && s.payload:
		return until(text, "<")
	case n == element:
		return until(text, "<\n")
	case n == assignment && !s.payload && IsSecret(s.word) && !endsWithAny(s.before, ";"): // only spaces separate its fields
		return lengthOfBare(text, "&")
	case n == query, n == assignment:
		return lengthOfBare(text, "&;")
	case s.payload:
		return until(text, ",}\r\n")
	}
	return lengthOfBare(text, ",")
}

// plainWords are values that tell a reader something, and nobody's secret.
var plainWords = []string{
	"", "true", "false", "null", "nil", "<nil>", "none", "EOF", "ok", "holds", "violated", "unknown", "failed", "timeout",
}

// isSecretValue reports whether the value of a suspect name is a secret. After is the text that follows it.
func (s *scanner) isSecretValue(n notation, quoted bool, value, after string) bool {
	certain := IsSecret(s.word) || s.isPasswordOfODBC() || s.isCustomHeader() || strings.HasSuffix(s.word, "_TOKEN")
	isNumber := quantity.MatchString(value)
	switch {
	case isNumber && !certain && hasWord(s.word, "token", "session"):
		// It is a fencing token, and the very thing that a report about a lock must show. A long one may be a timestamp.
		return len(value) >= 10 && (s.payload || n == query)
	case s.payload, n == query, n == assignment && strings.HasPrefix(after, "&"):
		return true
	case slices.Contains(plainWords, value), isNumber && !certain, isNumber && n == goField && len(value) <= len("65535"):
		return false
	case certain && (n == label || n == quotedName) && !quoted: // unless a sentence goes on
		return looksRandom(value) || !strings.HasPrefix(after, " ") || beginsWithAny(value, "[{")
	case certain:
		return true
	case n == quotedName:
		return quoted && len(value) >= 6
	}
	return len(value) >= 12 && (n != label || looksRandom(value))
}
