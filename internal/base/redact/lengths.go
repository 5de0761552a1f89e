package redact

import "strings"

// The functions of this file measure what a text begins with.

func lengthOfWord(text string) int {
	for i := range len(text) {
		c := text[i]
		if !('a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || c == '_' || c == '-' || c == '.') {
			return i
		}
	}
	return len(text)
}

// lengthOfSeparator returns 1, or the length of an escape sequence whose end would be taken for a part of the next word.
func lengthOfSeparator(text string) int {
	if beginsWithAny(text, `\%`) {
		for _, escape := range []string{`\n`, `\r`, `\t`, `\u0026`, "%3F", "%26", "%20"} {
			if strings.HasPrefix(text, escape) {
				return len(escape)
			}
		}
	}
	return 1
}

func beginsWithAny(text, characters string) bool {
	return text != "" && strings.IndexByte(characters, text[0]) >= 0
}

func endsWithAny(text, characters string) bool {
	return text != "" && beginsWithAny(text[len(text)-1:], characters)
}

// until returns the length of a text before the first of some characters.
func until(text, characters string) int {
	i := strings.IndexAny(text, characters)
	if i < 0 {
		return len(text)
	}
	return i
}

// lengthOfBare returns the length of a value without quotes. Punctuation at its end belongs to the text around it.
func lengthOfBare(text, delimiters string) int {
	value := text[:until(text, " \t\r\n\"`\\"+delimiters)]
	return len(strings.TrimRight(value, ",:')]}"))
}

// openingQuote returns a quote with the backslashes that it has within other strings, or "".
func openingQuote(text string) string {
	unescaped := strings.TrimLeft(text, `\`)
	if !beginsWithAny(unescaped, "\"'`") {
		return ""
	}
	return text[:len(text)-len(unescaped)+1]
}

// lengthOfString returns the length of a text before the quote that ends it. In a report, a string that was cut off ends
// with its line or its excerpt.
func lengthOfString(text, quote string, multiline bool) int {
	// Each level of quoting doubles the backslashes of the content, and adds one to each quote.
	escapes := len(quote) - 1
	backslashes := 0
	for i := range len(text) {
		switch {
		case text[i] == '\\':
			backslashes++
			continue
		case text[i] == quote[escapes] && backslashes%(2*len(quote)) <= escapes:
			return i - backslashes%(2*len(quote))
		case !multiline && (text[i] == '\n' || strings.HasPrefix(text[i:], "`...")):
			return i
		}
		backslashes = 0
	}
	return len(text)
}

// lengthOfGroup returns the length of an array or an object.
func lengthOfGroup(text string, multiline bool) int {
	depth := 0
	for i := 0; i < len(text); {
		quote := openingQuote(text[i:min(len(text), i+16)])
		switch {
		case strings.HasSuffix(quote, `"`):
			i += len(quote)
			i += lengthOfString(text[i:], quote, multiline)
			if strings.HasPrefix(text[i:], quote) {
				i += len(quote)
			}
			continue
		case text[i] == '[', text[i] == '{':
			depth++
		case text[i] == ']', text[i] == '}':
			depth--
		case text[i] == '\n' && !multiline:
			return i
		}
		i++
		if depth == 0 {
			return i
		}
	}
	return len(text)
}
