package textfile

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf16"
)

func zipped(text string) string {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	io.WriteString(z, text)
	z.Close()
	return b.String()
}

func wide(order binary.AppendByteOrder, text string) string {
	var data []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		data = order.AppendUint16(data, unit)
	}
	return string(data)
}

func TestAllWaysToSaveAText(t *testing.T) {
	for _, text := range []string{"[]", "{\"é\": \"𝄞\ufeff\"}\r\n", strings.Repeat("[\"long é\"]\n", 10000)} {
		for name, saved := range map[string]string{
			"plain": text, "mark": "\ufeff" + text, "gzip": zipped(text),
			"two members":   zipped(text[:1]) + zipped(text[1:]),
			"little-endian": wide(binary.LittleEndian, "\ufeff"+text), "big-endian": wide(binary.BigEndian, "\ufeff"+text),
			"without a mark": wide(binary.LittleEndian, text), "big-endian without": wide(binary.BigEndian, text),
			"all at once": zipped(wide(binary.LittleEndian, "\ufeff"+text)),
		} {
			r, err := NewReader(iotest.OneByteReader(strings.NewReader(saved)))
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			if got, err := ReadAll(iotest.HalfReader(r), "it", len(text)); err != nil || string(got) != text {
				t.Errorf("%s: got %.40q, %v, want %.40q", name, got, err, text)
			}
		}
	}
}

func TestFilesThatAreNoText(t *testing.T) {
	long := zipped(strings.Repeat("x", 2000))
	for want, saved := range map[string]string{
		"cut off":                     long[:len(long)-12],
		"damaged":                     zipped("text")[:20] + "\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00",
		"longer than 1999 bytes":      long,
		"is no text":                  zipped(long),
		"an archive":                  "PK\x03\x04\x14\x00..",
		"unpack it":                   zipped("history.edn" + strings.Repeat("\x00", 246) + "ustar\x00"),
		"save it as UTF-8":            "\xff\xfe\x00\x00[\x00\x00\x00",
		"line 2: the file begins as":  wide(binary.LittleEndian, "\ufeff[\n") + "]",
		"line 1: the file begins as ": "\xff\xfe[\x00\x00\xd8]\x00",
	} {
		limit := 1 << 20
		if strings.HasPrefix(want, "longer") {
			limit = 1999
		}
		if _, err := ReadAll(strings.NewReader(saved), "it", limit); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	if _, err := Open(t.TempDir()); err == nil || !strings.Contains(err.Error(), "is a directory") {
		t.Errorf("a directory: got %v", err)
	}
}
