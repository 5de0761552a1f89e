package export

import (
	"cmp"
	"unicode"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// exported is [prose.Escape] without secrets. All texts of exports and of Markdown pass through it.
func exported(text string, unfit func(rune) bool) string {
	return prose.Escape(redact.Text(text), unfit)
}

// validUTF8 is [exported] for a format that can hold every character.
func validUTF8(text string) string { return exported(text, func(rune) bool { return false }) }

// printable is [exported] for a format whose only control characters are tabs and line feeds.
func printable(text string) string {
	return exported(text, func(r rune) bool { return isControl(r) && r != '\t' && r != '\n' })
}

// isControl reports whether r is a control character, or one of the two others that end a line in JavaScript.
func isControl(r rune) bool { return unicode.IsControl(r) || r == '\u2028' || r == '\u2029' }

// nonEmpty returns a name for a format in which an empty one means that it is missing.
func nonEmpty(name string) string { return cmp.Or(validUTF8(name), "(unnamed)") }
