package prose

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"seedbed.example/internal/base/redact"
)

// Escape replaces what an output has no way to hold by its escape sequence in Go, as visible text: each byte that is not
// UTF-8, and each character for which unfit is true. Dropping them, or writing U+FFFD, would make different names look
// the same.
func Escape(text string, unfit func(rune) bool) string {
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

// ForTerminal is [Escape] for a terminal or the log of a CI job. Those obey control characters, with which a key or a
// line of a log could clear the screen, overwrite a verdict or reverse the order of the text after it. It also
// removes secrets.
func ForTerminal(text string) string {
	return Escape(redact.Text(text), func(r rune) bool {
		if r == '\t' || r == '\n' {
			return false
		}
		return unicode.IsControl(r) || unicode.In(r, unicode.Bidi_Control, unicode.Zl, unicode.Zp)
	})
}
