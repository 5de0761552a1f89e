// Package pgwire reads and writes the messages between PostgreSQL and its clients, as far as a relay needs them, and
// describes them in SQL.
package pgwire

import (
	"bytes"
	"encoding/binary"
	"fmt"
)

// A Message is a whole message, with its type and length.
type Message []byte

// Type returns the letter that says what the message is. Clients and servers give some letters different meanings.
func (m Message) Type() byte { return m[0] }

// Fields returns a reader of what follows the length.
func (m Message) Fields() *Fields { return &Fields{m[5:]} }

// Cut returns the first message of data, or nil if that is not complete. A length that is too small counts as the
// smallest, and is left for the server to refuse.
func Cut(data []byte) (m Message, rest []byte) {
	if len(data) < 5 {
		return nil, data
	}
	size := 1 + max(4, int64(int32(binary.BigEndian.Uint32(data[1:]))))
	if int64(len(data)) < size {
		return nil, data
	}
	return data[:size:size], data[size:]
}

// New returns a message. A string gets its terminating zero, and bytes are added as they are.
func New(kind byte, fields ...any) Message {
	m := []byte{kind, 0, 0, 0, 0}
	for _, field := range fields {
		switch f := field.(type) {
		case string:
			m = append(append(m, f...), 0)
		case []byte:
			m = append(m, f...)
		case byte:
			m = append(m, f)
		case int16:
			m = binary.BigEndian.AppendUint16(m, uint16(f))
		case int32:
			m = binary.BigEndian.AppendUint32(m, uint32(f))
		default:
			panic(fmt.Sprintf("pgwire: a field of type %T", f))
		}
	}
	binary.BigEndian.PutUint32(m[1:], uint32(len(m)-1))
	return m
}

// Fields reads the fields of a message. Those beyond its end are zero.
type Fields struct{ Rest []byte }

// Bytes reads n bytes, or as many as are left.
func (f *Fields) Bytes(n int) []byte {
	n = min(max(n, 0), len(f.Rest))
	read := f.Rest[:n:n]
	f.Rest = f.Rest[n:]
	return read
}

// Text reads a string that ends with a zero.
func (f *Fields) Text() string {
	text, rest, _ := bytes.Cut(f.Rest, []byte{0})
	f.Rest = rest
	return string(text)
}

// Uint16 reads a count or a code.
func (f *Fields) Uint16() int { return int(f.unsigned(2)) }

// Int32 reads a signed number.
func (f *Fields) Int32() int32 { return int32(f.unsigned(4)) }

func (f *Fields) unsigned(size int) (n uint64) {
	for _, b := range f.Bytes(size) {
		n = n<<8 | uint64(b)
	}
	return n
}

// Values reads a count and as many values, each with its length. NULL is nil.
func (f *Fields) Values() [][]byte {
	values := make([][]byte, min(f.Uint16(), len(f.Rest)/4))
	for i := range values {
		if size := f.Int32(); size >= 0 {
			values[i] = f.Bytes(int(size))
		}
	}
	return values
}

// An Error is an error message of the server.
type Error struct{ Severity, Code, Message, Detail string }

func (e *Error) Error() string {
	text := fmt.Sprintf("%s: %s (SQLSTATE %s)", e.Severity, e.Message, e.Code)
	if e.Detail != "" {
		text += ": " + e.Detail
	}
	return text
}

// ReadError reads a message of the type E.
func ReadError(m Message) *Error {
	e := new(Error)
	for f := m.Fields(); len(f.Rest) > 1; {
		switch kind, text := f.Bytes(1)[0], f.Text(); kind {
		case 'V':
			e.Severity = text
		case 'C':
			e.Code = text
		case 'M':
			e.Message = text
		case 'D':
			e.Detail = text
		}
	}
	return e
}

// Fatal returns the message with which the server ends a session.
func Fatal(code, message string) Message {
	return New('E', "SFATAL", "VFATAL", "C"+code, "M"+message, byte(0))
}
