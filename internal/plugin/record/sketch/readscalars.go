package sketch

import (
	"fmt"
	"hash/crc32"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// nodeName returns the name for a sim.NodeID. Its port matters only where it tells two keys apart.
func (r *reader) nodeName(id uint64, at place) string {
	const nodeBits = 16
	r.named = true
	call := uint32(id >> nodeBits)
	switch {
	case id == 0:
		return None
	case at.key && call != 0:
		return fmt.Sprintf("%s (call %d)", r.names(id), call)
	}
	return r.names(id)
}

func stringValue(text string, at place, old *Value) *Value {
	if at.secret && text != "" {
		return word(redact.Mask, old)
	}
	if old != nil && old.kind == stringKind && old.text == text {
		return old
	}
	return scalar(stringKind, text, 0, old)
}

// readBytes returns a text as a string. Other data has a checksum, which shows when it changes and where it goes.
func (r *reader) readBytes(data []byte, at place, old *Value) *Value {
	const bytesPerValue, longestDigest = 16, 64
	const summedPerValue = 4 << 10 // a checksum costs far less than a copy
	binary := Value{kind: wordKind, binary: true}
	switch {
	case len(data)/summedPerValue > r.left/2:
		r.skip()
		return word(prose.Count(len(data), "byte"), old)
	case len(data)/bytesPerValue > r.left/2:
		r.spend(len(data) / summedPerValue)
		binary.text = summaryOf(data)
		return reuse(binary, old)
	}
	r.spend(len(data) / bytesPerValue)
	text := string(data)
	isBinary := func(c rune) bool { return c == utf8.RuneError || !unicode.IsPrint(c) && !unicode.IsSpace(c) }
	switch {
	case at.secret || !strings.ContainsFunc(text, isBinary):
		return stringValue(text, at, old)
	case len(data) <= longestDigest:
		binary.text = fmt.Sprintf("%#x", data)
		binary.zero = len(data) >= bytesPerValue && strings.Trim(text, "\x00") == ""
	default:
		binary.text = summaryOf(data)
	}
	return reuse(binary, old)
}

func summaryOf(data []byte) string {
	return fmt.Sprintf("(%d bytes, CRC %08x)", len(data), crc32.ChecksumIEEE(data))
}

// timeValue returns a time.Duration or a time.Time. Its text is as precise as the times of steps are.
func timeValue(v any, old *Value) *Value {
	value := Value{kind: timeKind}
	if d, ok := v.(time.Duration); ok {
		value.text, value.raw, value.bits, value.zero = d.String(), d.String(), uint64(d), d == 0
		if d.Abs() > time.Millisecond {
			value.text = d.Round(time.Microsecond).String()
		}
		return reuse(value, old)
	}
	t := v.(time.Time).UTC()
	if t.IsZero() {
		return wordOr(true, None, old)
	}
	layout := "15:04:05.999999999"
	if t.Format(time.DateOnly) != firstDay {
		layout = time.DateOnly + "T" + layout
	}
	value.text, value.raw, value.bits = t.Round(time.Microsecond).Format(layout), t.Format(layout), uint64(t.UnixNano())
	return reuse(value, old)
}

// firstDay is the date of clock.Epoch, on which nearly all times of a run are.
const firstDay = "2020-01-01"
