package requests

import (
	"bytes"
	"compress/gzip"
	"compress/zlib"
	"io"
	"strconv"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

// How many bytes of a body are kept for reports, how many the trace looks at, and how many it shows.
const (
	maxWhole = 32 << 10
	maxKept  = 1024
	maxBody  = 100
)

// A body keeps the beginning of what follows a head.
type body struct {
	protobuf bool
	hidden   bool   // it may have secrets that can't be told from the rest
	encoding string // the compression, or ""
	grpc     bool   // it consists of messages

	size uint64
	kept []byte

	// The text for kept, and whether that has all of the body. It is made when it is needed.
	preview      string
	whole, fresh bool
}

// newBody returns the empty body of a message to or from a target.
func newBody(head fields, target string) *body {
	kind := strings.ToLower(head.get("content-type"))
	b := &body{encoding: strings.ToLower(head.get("content-encoding")), protobuf: strings.Contains(kind, "protobuf")}
	if isGRPC(head) {
		b.grpc, b.encoding = true, head.get("grpc-encoding")
		b.protobuf = !strings.HasSuffix(kind, "+json")
	}
	if b.encoding == "identity" {
		b.encoding = ""
	}
	// Protobuf has no names for its fields, and a multipart form has them far from their values.
	b.hidden = b.protobuf && redact.IsAboutSecrets(target) || strings.HasPrefix(kind, "multipart/")
	return b
}

func (b *body) add(data []byte) {
	b.size += uint64(len(data))
	room := maxWhole - len(b.kept)
	if room > 0 && len(data) > 0 {
		b.kept = append(b.kept, data[:min(room, len(data))]...)
		b.fresh = false
	}
}

// String returns the beginning of the body, and its size if there is more.
func (b *body) String() string {
	if b.size == 0 {
		return ""
	}
	if !b.fresh {
		b.preview, b.whole = b.show(maxKept, maxBody)
		b.fresh = true
	}
	return b.withSize(b.preview, b.whole)
}

// withSize adds the size of the body to a text that does not have all of it.
func (b *body) withSize(text string, whole bool) string {
	if whole {
		return text
	}
	size := prose.LargeCount(b.size, "byte")
	if b.encoding != "" {
		size += ", " + prose.SafeLine(b.encoding, maxValue)
	}
	return strings.TrimPrefix(text+" ["+size+"]", " ")
}

// show returns the text for the first bytes, up to a length, and whether it leaves nothing out.
func (b *body) show(first, longest int) (text string, whole bool) {
	if b.size == 0 {
		return "", true
	}
	if b.hidden {
		return "", false
	}
	data, compressed, whole := b.kept[:min(len(b.kept), first)], b.encoding != "", b.size <= uint64(first)
	more := false
	if b.grpc {
		data, compressed, whole = firstMessage(data)
		more = b.size > uint64(grpcPrefix+len(data))
	}
	if compressed {
		data, whole = inflate(data, b.encoding, first)
	}
	whole = whole && !more
	if len(data) == 0 && !whole {
		return "", false
	}
	text = b.format(data)
	return prose.SafeLine(text, longest), whole && len(text) <= longest
}

// format returns data as text without secrets.
func (b *body) format(data []byte) string {
	if b.protobuf {
		if text, ok := formatProtobuf(data); ok {
			return text
		}
	}
	text := redact.Payload(string(data))
	if !prose.IsText(text) {
		return strconv.Quote(text)
	}
	text = strings.TrimSpace(text)
	if text == "" || !strings.ContainsRune(`{["`, rune(text[0])) { // JSON needs no quotes to stand out
		return strconv.Quote(text)
	}
	// The indentation of JSON would take most of the room.
	lines := strings.Split(text, "\n")
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	return strings.Join(lines, " ")
}

// inflate returns the beginning of what was compressed, and whether that is all. It knows the encodings of the standard
// library.
func inflate(data []byte, encoding string, most int) (plain []byte, whole bool) {
	var reader io.Reader
	var err error
	switch encoding {
	case "gzip", "x-gzip":
		reader, err = gzip.NewReader(bytes.NewReader(data))
	case "deflate":
		reader, err = zlib.NewReader(bytes.NewReader(data))
	default:
		return nil, false
	}
	if err != nil {
		return nil, false
	}
	plain, err = io.ReadAll(io.LimitReader(reader, int64(most)))
	return plain, err == nil && len(plain) < most
}
