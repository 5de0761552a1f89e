package pgwire

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// The OIDs of the built-in types that need more than quotes.
const (
	typeBool        = 16
	typeBytea       = 17
	typeInt8        = 20
	typeInt2        = 21
	typeInt4        = 23
	typeOID         = 26
	typeFloat4      = 700
	typeFloat8      = 701
	typeDate        = 1082
	typeTimestamp   = 1114
	typeTimestampTZ = 1184
	typeInterval    = 1186
	typeNumeric     = 1700
	typeUUID        = 2950
	typeJSONB       = 3802
)

// longestValue is the number of characters that are shown of a value.
const longestValue = 80

// longestKept is the number of characters that are kept of a value or a statement, for a report to choose from.
const longestKept = 32 << 10

// literal returns a value as SQL has it.
func literal(value []byte, oid int32, binary bool) string {
	switch {
	case value == nil:
		return "NULL"
	case binary:
		return binaryLiteral(value, oid)
	}
	switch oid {
	case typeBool:
		return strconv.FormatBool(strings.HasPrefix(string(value), "t"))
	case typeInt2, typeInt4, typeInt8, typeOID, typeFloat4, typeFloat8, typeNumeric:
		return printable(abridge(string(value), longestValue))
	}
	return quote(string(value))
}

func binaryLiteral(value []byte, oid int32) string {
	const epoch = 946684800 // of PostgreSQL
	f, size := &Fields{value}, len(value)
	switch {
	case oid == typeBool && size == 1:
		return strconv.FormatBool(value[0] != 0)
	case oid == typeInt2 && size == 2:
		return fmt.Sprint(int16(f.unsigned(2)))
	case oid == typeInt4 && size == 4:
		return fmt.Sprint(f.Int32())
	case oid == typeInt8 && size == 8, oid == typeOID && size == 4:
		return fmt.Sprint(int64(f.unsigned(size)))
	case oid == typeFloat4 && size == 4:
		return fmt.Sprint(math.Float32frombits(uint32(f.unsigned(4))))
	case oid == typeFloat8 && size == 8:
		return fmt.Sprint(math.Float64frombits(f.unsigned(8)))
	case oid == typeDate && size == 4:
		return quote(time.Unix(epoch, 0).UTC().AddDate(0, 0, int(f.Int32())).Format(time.DateOnly))
	case (oid == typeTimestamp || oid == typeTimestampTZ) && size == 8:
		micros := int64(f.unsigned(8))
		return quote(time.Unix(epoch+micros/1e6, micros%1e6*1e3).UTC().Format("2006-01-02 15:04:05.999999"))
	case oid == typeInterval && size == 16:
		text := fmt.Sprint(float64(int64(f.unsigned(8)))/1e6, " seconds")
		if days, months := f.Int32(), f.Int32(); days != 0 || months != 0 {
			text = fmt.Sprint(months, " months ", days, " days ", text)
		}
		return quote(text)
	case oid == typeUUID && size == 16:
		return fmt.Sprintf("'%x-%x-%x-%x-%x'", value[:4], value[4:6], value[6:8], value[8:10], value[10:])
	case oid == typeNumeric && size >= 8:
		return abridge(numeric(f), longestValue)
	case oid == typeJSONB && size > 0:
		return quote(string(value[1:]))
	case size == 12 && f.Int32() == 0 && oid != typeBytea, size > 20 && f.Int32() == 1 && oid != typeBytea:
		return array(&Fields{value[8:]})
	case utf8.Valid(value) && !strings.ContainsFunc(string(value), func(r rune) bool { return r < '\t' }):
		return quote(string(value))
	}
	return quote(fmt.Sprintf(`\x%x`, value))
}

// array returns an array of one dimension, from the type of its elements on.
func array(f *Fields) string {
	oid := f.Int32()
	f.Bytes(8) // its length and lower bound
	var elements []string
	for length := 0; len(f.Rest) > 0; length += len(elements[len(elements)-1]) {
		if length > longestKept {
			elements = append(elements, "…")
			break
		}
		var value []byte
		if size := f.Int32(); size >= 0 {
			value = f.Bytes(int(size))
		}
		elements = append(elements, literal(value, oid, true))
	}
	return "array[" + strings.Join(elements, ", ") + "]"
}

// numeric reads a decimal number, whose digits have the base 10,000.
func numeric(f *Fields) string {
	f.Uint16() // the number of digits
	weight, sign, scale := int(int16(f.Uint16())), f.Uint16(), f.Uint16()
	if special, ok := map[int]string{0xc000: "'NaN'", 0xd000: "'Infinity'", 0xf000: "'-Infinity'"}[sign]; ok {
		return special
	}
	var digits strings.Builder
	digits.WriteString(strings.Repeat("0000", max(-weight, 0)))
	whole := 4 * (max(weight, 0) + 1)
	for digits.Len() < whole+scale {
		fmt.Fprintf(&digits, "%04d", f.Uint16())
	}
	text := strings.TrimLeft(digits.String()[:whole-1], "0") + digits.String()[whole-1:whole]
	if scale > 0 {
		text += "." + digits.String()[whole:whole+scale]
	}
	if sign != 0 {
		text = "-" + text
	}
	return text
}

func quote(text string) string {
	return "'" + printable(strings.ReplaceAll(abridge(text, longestKept), "'", "''")) + "'"
}

// abridge leaves out the middle of a long text, and first its secrets, whose names may be in the middle.
func abridge(text string, most int) string {
	text = redact.Text(text)
	if utf8.RuneCountInString(text) <= most {
		return text
	}
	runes := []rune(text)
	return string(runes[:most*2/3]) + "…" + string(runes[len(runes)-most/3:])
}

// printable escapes what would end a line or control a terminal.
func printable(text string) string {
	return prose.Escape(text, func(r rune) bool { return !unicode.IsGraphic(r) })
}

// Plain returns a value in the text format for a message: short, on one line, and without quotes.
func Plain(value []byte) string {
	if value == nil {
		return "NULL"
	}
	return printable(abridge(string(value), 2*longestValue))
}
