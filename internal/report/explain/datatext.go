package explain

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/base/resp"
	"seedbed.example/internal/report/selection"
)

// dataText shows the data of a file or a connection, of which only the beginning may be known. Long binary data has only its
// size, unless it has something that the violation names.
func dataText(focus *selection.Focus, data []byte, size, width int) string {
	text, count := redact.Payload(string(data)), prose.LargeCount(size, "byte")
	unprintable := func(r rune) bool { return r == utf8.RuneError || !unicode.IsPrint(r) && !unicode.IsSpace(r) }
	commands := resp.Commands(data)
	switch {
	case text == "" || strings.Contains(string(data), "PRIVATE KEY-----"):
		return count
	case commands != nil:
		text = "<" + strings.Join(commands, "; ") + ">"
	case strings.ContainsFunc(text, unprintable):
		relevant := focus.Mentions(text)
		text = binaryText(text)
		if len(text) > 2*width && !relevant {
			return count
		}
	case text[0] == '{' || text[0] == '[': // JSON needs no quotes to stand out
		text = prose.Escape(text, unicode.IsControl)
	case strings.Contains(text, `"`) && !strings.Contains(text, "'"):
		text = "'" + prose.Escape(text, unicode.IsControl) + "'"
	default:
		text = strconv.Quote(text)
	}
	if len(text) > width || len(data) < size {
		return focus.Cut(text, width) + " [" + count + "]"
	}
	return text
}

// binaryText shows bytes in hexadecimal, apart from the words among them: <01 00×7 'k1'>.
func binaryText(data string) string {
	var parts []string
	for data != "" {
		word := len(data) - len(strings.TrimLeftFunc(data, func(r rune) bool { return ' ' <= r && r <= '~' }))
		zeros := len(data) - len(strings.TrimLeft(data, "\x00"))
		part, length := fmt.Sprintf("%02x", data[0]), 1
		switch {
		case word > 1:
			part, length = "'"+data[:word]+"'", word
		case zeros > 2:
			part, length = fmt.Sprintf("00×%d", zeros), zeros
		}
		parts, data = append(parts, part), data[length:]
	}
	return "<" + strings.Join(parts, " ") + ">"
}
