// Package resp reads and shows values in RESP2 and RESP3. That is the protocol of Redis, and also the format of its
// append-only files, so the decoder of requests and the reports about disks both need it.
package resp

import (
	"bytes"
	"strconv"
	"strings"
)

// Limits of what is kept of a value.
const (
	maxTokens = 512
	maxToken  = 4096
	maxDepth  = 32
	maxLine   = 64 << 10
)

// A Token is a scalar of RESP, or the beginning or the end of an aggregate.
type Token struct {
	Kind byte // the first byte of its type, or closing
	Text string
}

// closing is the kind of the token after the last element of an aggregate.
const closing = ']'

func (t Token) opens() bool { return strings.IndexByte("*%~>", t.Kind) >= 0 }

// A Reader reads a sequence of values, which may come in pieces. The zero value is ready to use.
type Reader struct {
	tokens []Token     // the first ones of the current value
	open   []aggregate // that the next element is in, the outermost first

	bulk Token  // whose text is being read
	left uint64 // of that text and the line end after it
}

type aggregate struct {
	left      int64 // elements
	attribute bool  // it is about the value after it, and is no element itself
	first     int   // its index in tokens
}

// Step reads the next piece at the beginning of data, and returns how many bytes it has taken, which is 0 if it needs more.
// It returns the tokens of a value when the value has ended. It is not ok if the data is not RESP.
func (r *Reader) Step(data []byte) (value []Token, taken int, ok bool) {
	if r.left > 0 {
		value, taken = r.takeBulk(data)
		return value, taken, true
	}
	line, _, isWhole := bytes.Cut(data, []byte("\n"))
	if len(line) > maxLine {
		return nil, 0, false
	}
	if !isWhole {
		return nil, 0, true
	}
	value, ok = r.takeLine(bytes.TrimSuffix(line, []byte("\r")))
	return value, len(line) + 1, ok
}

// takeLine reads a scalar, or the header of a bulk string or an aggregate.
func (r *Reader) takeLine(line []byte) (value []Token, ok bool) {
	if len(line) == 0 {
		return nil, false
	}
	t := Token{line[0], string(line[1:min(len(line), maxToken)])}
	if strings.IndexByte("+-:_,#(", t.Kind) >= 0 {
		return r.scalar(t), true
	}
	n, err := strconv.ParseInt(t.Text, 10, 48)
	switch {
	case err != nil || n < -1 || len(r.open) == maxDepth:
	case n == -1:
		return r.scalar(Token{Kind: '_'}), true
	case t.Kind == '$' || t.Kind == '!' || t.Kind == '=':
		r.bulk, r.left = Token{Kind: t.Kind}, uint64(n)+2
		return nil, true
	case t.opens() || t.Kind == '|':
		return r.begin(t.Kind, n), true
	}
	return nil, false
}

func (r *Reader) takeBulk(data []byte) (value []Token, taken int) {
	wanted := min(max(r.left, 2)-2, uint64(maxToken-len(r.bulk.Text)))
	data = data[:min(r.left, uint64(len(data)))]
	r.left -= uint64(len(data))
	r.bulk.Text += string(data[:min(wanted, uint64(len(data)))])
	if r.left > 0 {
		return nil, len(data)
	}
	return r.scalar(r.bulk), len(data)
}

func (r *Reader) keep(t Token) {
	if len(r.tokens) < maxTokens {
		r.tokens = append(r.tokens, t)
	}
}

// begin begins an aggregate of n elements or pairs.
func (r *Reader) begin(kind byte, n int64) (value []Token) {
	if kind == '%' || kind == '|' {
		n *= 2
	}
	r.open = append(r.open, aggregate{left: n, attribute: kind == '|', first: len(r.tokens)})
	r.keep(Token{Kind: kind})
	return r.closeFull()
}

func (r *Reader) scalar(t Token) (value []Token) {
	r.keep(t)
	r.count()
	return r.closeFull()
}

// count notes that an element has ended.
func (r *Reader) count() {
	if len(r.open) > 0 {
		r.open[len(r.open)-1].left--
	}
}

// closeFull ends the aggregates that have all their elements. It returns the value if that has ended.
func (r *Reader) closeFull() (value []Token) {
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
		r.keep(Token{Kind: closing})
		r.count()
	}
	value, r.tokens = r.tokens, nil
	return value
}
