package requests

import (
	"strconv"
	"strings"

	"seedbed.example/internal/base/redact"
)

// Limits of what is kept of a value of RESP.
const (
	maxTokens    = 512
	maxToken     = 4096
	maxRESPDepth = 32
)

// A token is a scalar of RESP, or the beginning or the end of an aggregate.
type token struct {
	kind byte // the first byte of its type, or closing
	text string
}

// closing is the kind of the token after the last element of an aggregate.
const closing = ']'

func (t token) opens() bool { return strings.IndexByte("*%~>", t.kind) >= 0 }

// A respReader reads the values that one side sends in RESP2 or RESP3, the protocol of Redis.
type respReader struct {
	tokens []token     // the first ones of the current value
	open   []aggregate // that the next element is in, the outermost first

	bulk token  // whose text is being read
	left uint64 // of that text and the line end after it
}

type aggregate struct {
	left      int64 // elements
	attribute bool  // it is about the value after it, and is no element itself
	first     int   // its index in tokens
}

// step takes the next piece, and reports whether there was one. It returns the tokens of a value when that has ended.
func (r *respReader) step(s *stream, from side) (value []token, progress bool) {
	if r.left > 0 {
		return r.takeBulk(&s.inputs[from])
	}
	line, ok := s.line(from)
	if !ok {
		return nil, false
	}
	if len(line) == 0 {
		return nil, s.stop()
	}
	t := token{line[0], string(line[1:min(len(line), maxToken)])}
	if strings.IndexByte("+-:_,#(", t.kind) >= 0 {
		return r.scalar(t), true
	}
	n, err := strconv.ParseInt(t.text, 10, 48)
	switch {
	case err != nil || n < -1 || len(r.open) == maxRESPDepth:
	case n == -1:
		return r.scalar(token{kind: '_'}), true
	case t.kind == '$' || t.kind == '!' || t.kind == '=':
		r.bulk, r.left = token{kind: t.kind}, uint64(n)+2
		return nil, true
	case t.opens() || t.kind == '|':
		return r.begin(t.kind, n), true
	}
	return nil, s.stop()
}

func (r *respReader) takeBulk(in *input) (value []token, progress bool) {
	if len(in.data) == 0 {
		return nil, false
	}
	wanted := min(max(r.left, 2)-2, uint64(maxToken-len(r.bulk.text)))
	data := in.takeUpTo(r.left)
	r.left -= uint64(len(data))
	r.bulk.text += string(data[:min(wanted, uint64(len(data)))])
	if r.left > 0 {
		return nil, true
	}
	return r.scalar(r.bulk), true
}

func (r *respReader) keep(t token) {
	if len(r.tokens) < maxTokens {
		r.tokens = append(r.tokens, t)
	}
}

// begin begins an aggregate of n elements or pairs.
func (r *respReader) begin(kind byte, n int64) (value []token) {
	if kind == '%' || kind == '|' {
		n *= 2
	}
	r.open = append(r.open, aggregate{left: n, attribute: kind == '|', first: len(r.tokens)})
	r.keep(token{kind: kind})
	return r.closeFull()
}

func (r *respReader) scalar(t token) (value []token) {
	r.keep(t)
	r.count()
	return r.closeFull()
}

// count notes that an element has ended.
func (r *respReader) count() {
	if len(r.open) > 0 {
		r.open[len(r.open)-1].left--
	}
}

// closeFull ends the aggregates that have all their elements. It returns the value if that has ended.
func (r *respReader) closeFull() (value []token) {
	for len(r.open) > 0 {
		inner := r.open[len(r.open)-1]
		if inner.left > 0 {
			return nil
		}
		r.open = r.open[:len(r.open)-1]
		if inner.attribute {
			r.tokens = r.tokens[:inner.first]
			return nil
		}
		r.keep(token{kind: closing})
		r.count()
	}
	value, r.tokens = r.tokens, nil
	return value
}

// formatRESP shows a value, such as [message news "hello world"].
func formatRESP(value []token) string {
	var b strings.Builder
	for i, t := range value {
		if i > 0 && t.kind != closing && !value[i-1].opens() {
			b.WriteByte(' ')
		}
		switch {
		case t.opens():
			b.WriteByte('[')
		case t.kind == closing:
			b.WriteByte(']')
		case t.kind == '_':
			b.WriteString("nil")
		case i > 0 && redact.IsSecretField(value[i-1].text):
			b.WriteString(redact.Mask)
		case t.kind == '$' || t.kind == '=':
			b.WriteString(formatWord(t.text))
		default:
			b.WriteString(redact.Payload(t.text))
		}
	}
	if len(value) == maxTokens && value[maxTokens-1].kind != closing {
		b.WriteString(" ...")
	}
	return b.String()
}

// formatWord shows a string, with quotes if it could be taken for something else without them.
func formatWord(word string) string {
	word = redact.Payload(word)
	if word == "" || word == "nil" || !isText(word) || strings.ContainsAny(word, " \t\r\n") {
		return strconv.Quote(word)
	}
	return word
}
