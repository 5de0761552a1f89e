package prose

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"
	"unsafe"

	"seedbed.example/internal/base/redact"
)

// The lengths in bytes above which [Shorten] cuts.
const (
	longValue = 200
	longLine  = 1000
)

// Shorten cuts the middle out of quoted values and lines that are too long to be read. It is for reports, which quote
// what a system has stored, sent or logged. Values are cut first, so that the words between them stay. Secrets are
// removed before that, since a cut may separate one from its name.
func Shorten(text string) string {
	text = ReplaceQuoted(redact.Text(withoutHugeLines(text)), func(literal, value string) string {
		if len(value) <= longValue {
			return literal
		}
		return strconv.Quote(withoutMiddle(value, longValue))
	})
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if len(line) > longLine {
			lines[i] = withoutMiddle(line, longLine)
		}
	}
	return strings.Join(lines, "\n")
}

// withoutHugeLines cuts lines of megabytes, through which redaction and regular expressions would take seconds.
func withoutHugeLines(text string) string {
	const hugeLine = 1 << 20
	if len(text) <= hugeLine {
		return text
	}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		if len(line) > hugeLine {
			lines[i] = WithoutEnd(line, Checksum(line))
		}
	}
	return strings.Join(lines, "\n")
}

// WithoutEnd returns the beginning of a long text, with its length and its checksum. The end can't be kept without reading it
// all, since the name of a secret may be anywhere before.
func WithoutEnd(text string, checksum uint32) string {
	return fmt.Sprintf("%s...(%s bytes in all, #%08x)", Beginning(text), Large(len(text)), checksum)
}

// Beginning returns the first characters of a text of any length, without secrets.
func Beginning(text string) string {
	const window = 256
	head := redact.Text(text[:min(len(text), window)])
	return strings.ToValidUTF8(head[:min(len(head), longValue/2)], "")
}

// Checksum returns the CRC of a text, without copying it.
func Checksum(text string) uint32 {
	return crc32.ChecksumIEEE(unsafe.Slice(unsafe.StringData(text), len(text)))
}

// withoutMiddle returns both ends of a text that is longer than limit, in fewer bytes than that. It has a checksum of
// the rest, since two values that a report calls different must not look the same.
func withoutMiddle(text string, limit int) string {
	from := characterStart(text, limit/3)
	to := characterStart(text, len(text)-limit/6)
	checksum := Checksum(text[from:to])
	return fmt.Sprintf("%s...(%s more bytes, #%08x)...%s", text[:from], Large(to-from), checksum, text[to:])
}

// characterStart returns the index at which the character around an index begins. The text need not be UTF-8.
func characterStart(text string, index int) int {
	for start := index; start > index-utf8.UTFMax; start-- {
		if utf8.RuneStart(text[start]) {
			return start
		}
	}
	return index
}

var quotedText = regexp.MustCompile(`"(?:[^"\\\n]|\\.)*"`)

// ReplaceQuoted replaces each string literal of Go in a text by what replace returns for it and its value.
func ReplaceQuoted(text string, replace func(literal, value string) string) string {
	return quotedText.ReplaceAllStringFunc(text, func(literal string) string {
		value, err := strconv.Unquote(literal)
		if err != nil {
			return literal
		}
		return replace(literal, value)
	})
}
