package sketch

import (
	"fmt"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// longText is the length from which a string or a key is not printed whole.
const longText = 200

// contrasted returns a long text in a short form, which has the place where it differs from the most similar other one of the
// report. It returns "" if that place is at its beginning, which any short form has.
func (cs *census) contrasted(text string) string {
	const context = 24
	if cs == nil {
		return ""
	}
	at := parting(text, cs.long)
	if at < longText/4 {
		return ""
	}
	head := prose.Beginning(text)
	head = strings.ToValidUTF8(head[:min(len(head), context)], "")
	// Two texts may each differ from a third in the same way, and must still not look the same.
	return fmt.Sprintf("%s…%s…(%s bytes, #%08x)", head, around(text, at, context, context), prose.Large(len(text)), cs.checksum(text))
}

// contrastedBytes returns bytes that are no text, with those at which they differ from the most similar others.
func (cs *census) contrastedBytes(v *Value) string {
	const shown = 8
	if cs == nil || len(cs.bytes) < 2 {
		return v.text
	}
	at := parting(v.raw, cs.bytes)
	if at < shown || at == len(v.raw) {
		return v.text
	}
	return fmt.Sprintf("%s, with %#x at %d)", strings.TrimSuffix(v.text, ")"), v.raw[at:min(len(v.raw), at+shown)], at)
}

// parting returns how far a text agrees with the other one that has the most of its beginning.
func parting(text string, others []string) (at int) {
	const mostCompared = 500
	for _, other := range others[max(0, len(others)-mostCompared):] {
		same := firstDifference(text, other)
		if same < len(text) || same < len(other) {
			at = max(at, same)
		}
	}
	return at
}

// firstDifference returns the length of the common beginning of two texts.
func firstDifference(a, b string) (at int) {
	const block = 512 // which is compared much faster than its bytes
	shorter := min(len(a), len(b))
	for at+block <= shorter && a[at:at+block] == b[at:at+block] {
		at += block
	}
	for at < shorter && a[at] == b[at] {
		at++
	}
	return at
}

// around returns so many bytes before and after a place in a text. Secrets are known by the names before them, so it redacts
// a much wider part. If that has one, the place is found again as well as it can be.
func around(text string, at, before, after int) string {
	from := max(0, at-hugeText)
	wide := text[from:min(len(text), at+after)]
	redacted := redact.Text(wide)
	at -= from
	if redacted != wide {
		at = min(len(redacted), len(redact.Text(wide[:at])))
	}
	return strings.ToValidUTF8(redacted[max(0, at-before):], "")
}
