package historycheck

import (
	"strconv"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/histories/historyfile"
)

// ofJepsen reports whether the values of a recording are spelled as in EDN. Their strings then include the quotes, so
// that "1" differs from 1.
func ofJepsen(r *historyfile.Recording) bool {
	return r.Format != historyfile.JSONLines && r.Format != historyfile.PorcupineKV
}

// inFileNotation rewrites the message of a checker about a history of Jepsen. A checker quotes each value, which gives a
// string a second pair of quotes that its file does not have.
func inFileNotation(message string) string {
	return prose.ReplaceQuoted(message, func(_, value string) string {
		hasStrings := strings.Contains(value, `"`) && strings.ContainsAny(value[:1], `"[{#`)
		// If the message has the number 1 too, the string must not look like it.
		ambiguous := strings.Contains(message, value)
		if hasStrings && !ambiguous {
			return value
		}
		return strconv.Quote(value) // without the escape sequences that only the text of a transaction needs
	})
}

// sameString reports whether two texts are literals of the same string.
func sameString(a, b string) bool {
	first, firstErr := strconv.Unquote(a)
	second, secondErr := strconv.Unquote(b)
	return firstErr == nil && secondErr == nil && first == second
}

// Notation returns a function that spells the values in a text about a recording as its file does.
func Notation(r *historyfile.Recording) func(string) string {
	if ofJepsen(r) {
		return inFileNotation
	}
	return func(text string) string { return text }
}
