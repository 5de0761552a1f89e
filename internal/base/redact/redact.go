// Package redact hides the secrets that it can recognize in what Seedbed prints and saves. Reports end up in the logs of CI,
// and repro files in repositories. Tests seldom have real credentials, but may get them from the environment.
//
// The values of the environment are hidden whatever their names are. Another secret is recognized by its name or by its form,
// so some are missed. The tokens and keys of a protocol must stay readable, and so a Go field named Token or SigningKey is
// printed. docs/reference/reports.md lists what is not hidden.
//
// It is applied where a text leaves the program, so checks, hashes and patterns of ignored failures see the original. Code
// that cuts the beginning or the middle out of a text applies it first, since a value is recognized by the name before it.
package redact

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"
)

// Mask takes the place of a secret.
const Mask = "***"

// Text hides the secrets in any text, such as an error, a log or a whole report: values of the environment, values with
// the name of a secret, credentials of HTTP, passwords in URLs and DSNs, JSON web tokens and private keys. They may be quoted,
// and the end of the text may be cut off.
func Text(text string) string { return scanner{text: shell().hide(text)}.redact() }

// Payload is [Text] for a part of a request or an answer. It suspects more, since that has neither sentences nor the
// messages of nodes.
func Payload(text string) string {
	return scanner{text: shell().hide(text), payload: true}.redact()
}

// JSON applies [Text] to each string of valid JSON, except within the fields that are named. All else keeps its bytes.
func JSON(data []byte, except ...string) []byte {
	var out bytes.Buffer
	for rest := string(data); ; {
		start := strings.IndexByte(rest, '"')
		if start < 0 {
			out.WriteString(rest)
			return out.Bytes()
		}
		end := start + lengthOfJSON(rest[start:])
		literal := rest[start:end]
		out.WriteString(rest[:start])
		out.WriteString(redactLiteral(literal))
		rest = rest[end:]
		if strings.HasPrefix(rest, ":") && slices.Contains(except, strings.Trim(literal, `"`)) {
			value := strings.TrimLeft(rest, ": ")
			kept := len(rest) - len(value) + lengthOfJSON(value)
			out.WriteString(rest[:kept])
			rest = rest[kept:]
		}
	}
}

// lengthOfJSON returns the length of the string, array or object with which a text begins, and 0 for other values.
func lengthOfJSON(text string) int {
	switch {
	case strings.HasPrefix(text, `"`):
		return min(len(text), lengthOfString(text[1:], `"`, true)+2)
	case beginsWithAny(text, "[{"):
		return lengthOfGroup(text, true)
	}
	return 0
}

func redactLiteral(literal string) string {
	var text string
	if json.Unmarshal([]byte(literal), &text) != nil {
		return literal
	}
	redacted := Text(text)
	if redacted == text {
		return literal
	}
	encoded, _ := json.Marshal(redacted) // which also escapes what would end the script of a page
	return string(encoded)
}

// Matches reports whether a saved text is the original, with or without its secrets. It does not depend on what [Text]
// takes for a secret, which may differ from the release that has saved the text.
func Matches(saved, original string) bool {
	pieces := strings.Split(saved, Mask)
	if len(pieces) == 1 {
		return saved == original
	}
	rest, ok := strings.CutPrefix(original, pieces[0])
	for i := 1; ok && i < len(pieces)-1; i++ {
		_, rest, ok = strings.Cut(rest, pieces[i])
	}
	return ok && strings.HasSuffix(rest, pieces[len(pieces)-1])
}
