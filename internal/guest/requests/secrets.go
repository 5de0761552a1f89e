package requests

import (
	"slices"
	"strings"
)

// Reports end up in the logs of CI and in issues. Tests seldom have real credentials, but may get them from the environment.

// hiddenValue takes the place of a secret.
const hiddenValue = "***"

// hasWord reports whether a name contains one of some words, in any case and whatever is between their letters.
func hasWord(name string, words ...string) bool {
	letters := strings.Map(func(r rune) rune {
		if r < 'a' || r > 'z' {
			return -1
		}
		return r
	}, strings.ToLower(name))
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(letters, word) })
}

// isSecretName reports whether a parameter or a field with this name has a secret. A plain "key" is that of a store.
func isSecretName(name string) bool {
	return slices.Contains([]string{"pass", "pwd", "auth", "sig", "jwt", "otp"}, strings.ToLower(name)) ||
		hasWord(name, "password", "passwd", "passphrase", "requirepass", "masterauth", "authpass", "secret", "token", "apikey",
			"accesskey", "privatekey", "authorization", "credential", "cookie", "signature", "cardnumber", "cvv", "cvc")
}

// isSecretHeader is the same for a header, with a name in lower case. It suspects more, since headers are where credentials
// belong.
func isSecretHeader(name string) bool {
	if hasWord(name, "idempotency", "fencing") {
		return false
	}
	return isSecretName(name) || hasWord(name, "auth", "session", "jwt", "csrf", "xsrf", "hmac") || strings.HasSuffix(name, "key")
}

// isAboutSecrets reports whether the messages of a path or a method probably have some.
func isAboutSecrets(target string) bool {
	return isSecretName(target) || hasWord(target, "auth", "login", "signin", "signup")
}

// redact hides the obvious secrets in a text: values with the name of one, as in a query, JSON, YAML or XML, the
// credentials of HTTP, passwords in URLs, JSON web tokens and private keys. The text may be cut off anywhere.
func redact(text string) string {
	var b strings.Builder
	for text != "" {
		n := max(lengthOfWord(text), 1)
		word, rest := text[:n], text[n:]
		if len(word) > 10 && strings.HasPrefix(word, "eyJ") && strings.Contains(word, ".") { // {" in base64
			word = hiddenValue
		}
		b.WriteString(word)
		from, to := secretAfter(word, rest)
		if from < to {
			b.WriteString(rest[:from] + hiddenValue)
			rest = rest[to:]
		}
		text = rest
	}
	return b.String()
}

func lengthOfWord(text string) int {
	return indexOrEnd(text, func(r rune) bool {
		return !('a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9' || r == '_' || r == '-' || r == '.')
	})
}

func indexOrEnd(text string, f func(rune) bool) int {
	i := strings.IndexFunc(text, f)
	if i < 0 {
		return len(text)
	}
	return i
}

// until returns the length of a text before the first of some characters.
func until(text, characters string) int {
	return indexOrEnd(text, func(r rune) bool { return strings.ContainsRune(characters, r) })
}

// secretAfter returns the range of the secret that a word announces in the text after it, which is empty if there is none.
func secretAfter(word, rest string) (from, to int) {
	switch {
	case len(word) < 2:
		return 0, 0
	case word == "PRIVATE" && strings.HasPrefix(rest, " KEY"):
		return len(" KEY"), len(rest)
	case (strings.EqualFold(word, "Bearer") || word == "Basic") && strings.HasPrefix(rest, " "):
		return 1, 1 + until(rest[1:], " \t\r\n\"',\\")
	case strings.HasPrefix(rest, "://"):
		return passwordOfURL(rest)
	}
	from, to = valueAfterName(rest)
	if from == to || !isSecretName(word) {
		return 0, 0
	}
	// A token that is a small number is a fencing token, and the very thing that a report about a lock must show.
	if hasWord(word, "token") && to-from < 10 && strings.Trim(rest[from:to], "0123456789") == "" {
		return 0, 0
	}
	return from, to
}

// passwordOfURL returns its range in what follows the scheme.
func passwordOfURL(rest string) (from, to int) {
	const start = len("://")
	authority := rest[start:]
	authority = authority[:until(authority, "/ \"\r\n")]
	colon, at := strings.IndexByte(authority, ':'), strings.LastIndexByte(authority, '@')
	if colon < 0 || at < colon {
		return 0, 0
	}
	return start + colon + 1, start + at
}

// valueAfterName returns the range of the value in the text after a name, without its quotes.
func valueAfterName(rest string) (from, to int) {
	// The backslashes are those of JSON in a string of JSON, and the brackets those of user[password]=.
	value := strings.TrimLeft(rest, "\\\"'] ")
	if value == "" || !strings.ContainsRune(":=>", rune(value[0])) {
		return 0, 0
	}
	separator := value[0]
	value = strings.TrimLeft(value[1:], " \t")
	from = len(rest) - len(value)
	switch {
	case strings.HasPrefix(value, `\"`):
		return from + 2, from + 2 + lengthBefore(value[2:], `\"`)
	case strings.HasPrefix(value, `"`), strings.HasPrefix(value, "'"):
		return from + 1, from + 1 + lengthOfString(value[1:], value[0])
	case strings.HasPrefix(value, "["), strings.HasPrefix(value, "{"):
		return from, from + lengthOfGroup(value)
	case separator == '=':
		return from, from + until(value, "&;\" \r\n")
	case separator == '>':
		return from, from + until(value, "<")
	}
	return from, from + until(value, ",}\r\n")
}

func lengthBefore(text, end string) int {
	before, _, _ := strings.Cut(text, end)
	return len(before)
}

// lengthOfString returns the length of a text before the quote that ends it.
func lengthOfString(text string, quote byte) int {
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case quote:
			return i
		case '\\':
			i++
		}
	}
	return len(text)
}

// lengthOfGroup returns the length of the array or object with which a text begins.
func lengthOfGroup(text string) int {
	depth := 0
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '[', '{':
			depth++
		case ']', '}':
			depth--
		case '"':
			i += 1 + lengthOfString(text[i+1:], '"')
		}
		if depth == 0 {
			return i + 1
		}
	}
	return len(text)
}
