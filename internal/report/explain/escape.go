package explain

import (
	"cmp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// escape replaces what a format has no way to hold by its escape sequence in Go, as visible text: each byte that is not
// UTF-8, and each character for which unfit is true. Dropping them, or writing U+FFFD, would make different names look
// the same.
func escape(text string, unfit func(rune) bool) string {
	if utf8.ValidString(text) && !strings.ContainsFunc(text, unfit) {
		return text
	}
	var b strings.Builder
	for text != "" {
		r, size := utf8.DecodeRuneInString(text)
		if r == utf8.RuneError && size == 1 || unfit(r) {
			quoted := strconv.QuoteToASCII(text[:size])
			b.WriteString(quoted[1 : len(quoted)-1])
		} else {
			b.WriteString(text[:size])
		}
		text = text[size:]
	}
	return b.String()
}

// validUTF8 is [escape] for a format that can hold every character.
func validUTF8(text string) string { return escape(text, func(rune) bool { return false }) }

// printable is [escape] for a format whose only control characters are tabs and line feeds.
func printable(text string) string {
	return escape(text, func(r rune) bool { return isControl(r) && r != '\t' && r != '\n' })
}

// isControl reports whether r is a control character, or one of the two others that end a line in JavaScript.
func isControl(r rune) bool { return unicode.IsControl(r) || r == '\u2028' || r == '\u2029' }

// nonEmpty returns a name for a format in which an empty one means that it is missing.
func nonEmpty(name string) string { return cmp.Or(validUTF8(name), "(unnamed)") }
