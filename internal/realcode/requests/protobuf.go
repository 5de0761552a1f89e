package requests

import (
	"encoding/binary"
	"strconv"
	"strings"
	"unicode"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// The wire types of protobuf, without the groups that it has deprecated.
const (
	wireVarint  = 0
	wireFixed64 = 1
	wireBytes   = 2
	wireFixed32 = 5
)

// maxNesting is the depth up to which bytes are taken for a message.
const maxNesting = 6

// formatProtobuf shows a message without its schema, such as {1:"key" 2:{1:7}}. The data may be cut off anywhere. It is
// not ok if it can't be a message.
func formatProtobuf(data []byte) (text string, ok bool) { return formatMessage(data, 0, true) }

// formatMessage is formatProtobuf at a depth. Unless the data may be cut off, it must end with a field.
func formatMessage(data []byte, depth int, mayBeCut bool) (text string, ok bool) {
	const lastField = 1<<29 - 1
	var shown []string
	for len(data) > 0 {
		key, n := binary.Uvarint(data)
		if n == 0 && mayBeCut {
			break
		}
		if n <= 0 || key>>3 == 0 || key>>3 > lastField {
			return "", false
		}
		value, rest, ok := formatValue(data[n:], key&7, depth, mayBeCut)
		if !ok {
			return "", false
		}
		shown = append(shown, strconv.FormatUint(key>>3, 10)+":"+value)
		data = rest
	}
	return "{" + strings.Join(shown, " ") + "}", true
}

// formatValue shows the value of a wire type with which data begins.
func formatValue(data []byte, wire uint64, depth int, mayBeCut bool) (text string, rest []byte, ok bool) {
	const cut = "..."
	number, n := binary.Uvarint(data)
	switch {
	case wire == wireFixed64 && len(data) >= 8:
		return "0x" + strconv.FormatUint(binary.LittleEndian.Uint64(data), 16), data[8:], true
	case wire == wireFixed32 && len(data) >= 4:
		return "0x" + strconv.FormatUint(uint64(binary.LittleEndian.Uint32(data)), 16), data[4:], true
	case wire == wireFixed64 || wire == wireFixed32:
		return cut, nil, mayBeCut
	case wire != wireVarint && wire != wireBytes, n < 0:
		return "", nil, false
	case n == 0:
		return cut, nil, mayBeCut
	case wire == wireVarint:
		return strconv.FormatInt(int64(number), 10), data[n:], true
	}
	data = data[n:]
	if number > uint64(len(data)) {
		return formatBytes(data, depth, true), nil, mayBeCut
	}
	return formatBytes(data[:number], depth, false), data[number:], true
}

// formatBytes guesses whether bytes are a string or a message. Messages nearly always have control characters, since
// those are the keys of the first three fields and all short lengths.
func formatBytes(data []byte, depth int, isCut bool) string {
	text := string(data)
	isString := prose.IsText(text) && !strings.ContainsFunc(text, unicode.IsControl)
	if !isString && depth < maxNesting {
		if message, ok := formatMessage(data, depth+1, isCut); ok {
			return message
		}
	}
	return strconv.Quote(redact.Payload(text))
}
