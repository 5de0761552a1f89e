package prose

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// SafeLine returns at most the first bytes of a text, as one line that is safe for a terminal.
func SafeLine(text string, most int) string {
	if len(text) > most {
		text = wholeCharacters(text[:most]) + "..."
	}
	// The copy lets go of the rest of the text.
	return strings.Clone(Escape(text, func(r rune) bool {
		return unicode.IsControl(r) || unicode.In(r, unicode.Bidi_Control, unicode.Zl, unicode.Zp)
	}))
}

// wholeCharacters removes a character from the end of a text that has only its first bytes.
func wholeCharacters(text string) string {
	for start := len(text) - 1; start >= 0 && start > len(text)-utf8.UTFMax; start-- {
		if utf8.RuneStart(text[start]) && !utf8.FullRuneInString(text[start:]) {
			return text[:start]
		}
	}
	return text
}

// IsText reports whether data is meant for people. It may have been cut off anywhere.
func IsText(data string) bool {
	binary := func(r rune) bool { return unicode.IsControl(r) && r != '\t' && r != '\n' && r != '\r' }
	return utf8.ValidString(wholeCharacters(data)) && !strings.ContainsFunc(data, binary)
}
