package encoding

import (
	"encoding/binary"
	"errors"
)

// ErrCorrupt is the error for data that is too short, too long or malformed.
var ErrCorrupt = errors.New("corrupt encoding")

// A Reader reads values from the front of Data. After an error it returns zero
// values, so the caller can read a whole record and then check [Reader.End].
type Reader struct {
	Data []byte // not read yet
	bad  bool   // an error has occurred
}

// Uvarint reads a number that [AppendUvarint] encoded.
func (r *Reader) Uvarint() uint64 {
	v, n := binary.Uvarint(r.Data)
	if n <= 0 {
		r.bad, r.Data = true, nil
		return 0
	}
	r.Data = r.Data[n:]
	return v
}

// Bool reads a value that [Bool] converted.
func (r *Reader) Bool() bool { return r.Uvarint() == 1 }

// Count reads the number of elements that follow, each of at least one byte. A
// count that is larger than the remaining data is an error.
func (r *Reader) Count() int {
	n := r.Uvarint()
	if n > uint64(len(r.Data)) {
		r.bad, r.Data = true, nil
		return 0
	}
	return int(n)
}

// ReadList reads a list that [AppendList] encoded.
func ReadList[T ~uint64](r *Reader) (list []T) {
	for range r.Count() {
		list = append(list, T(r.Uvarint()))
	}
	return list
}

// Bytes reads a byte slice that [AppendBytes] encoded, and returns a copy.
func (r *Reader) Bytes() []byte { return append([]byte(nil), r.Shared()...) }

// Text reads a string that [AppendText] encoded.
func (r *Reader) Text() string { return string(r.Shared()) }

// Shared is like [Reader.Bytes], but returns a part of Data, not a copy.
func (r *Reader) Shared() []byte {
	n := r.Count()
	b := r.Data[:n:n]
	r.Data = r.Data[n:]
	return b
}

// End returns [ErrCorrupt] if an error has occurred or there is unread data.
func (r *Reader) End() error {
	if r.bad || len(r.Data) > 0 {
		return ErrCorrupt
	}
	return nil
}

// Rest returns the unread data, or [ErrCorrupt] if an error has occurred.
func (r *Reader) Rest() ([]byte, error) {
	if r.bad {
		return nil, ErrCorrupt
	}
	return r.Data, nil
}

// AppendUvarint appends numbers to b, each as a varint.
func AppendUvarint(b []byte, numbers ...uint64) []byte {
	for _, n := range numbers {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

// AppendList appends the length of a list and its numbers to b.
func AppendList[T ~uint64](b []byte, list []T) []byte {
	b = binary.AppendUvarint(b, uint64(len(list)))
	for _, n := range list {
		b = binary.AppendUvarint(b, uint64(n))
	}
	return b
}

// Bool returns 1 for true and 0 for false, for [AppendUvarint].
func Bool(b bool) uint64 {
	if b {
		return 1
	}
	return 0
}

// AppendBytes appends the length of p and p to b.
func AppendBytes(b, p []byte) []byte {
	return append(binary.AppendUvarint(b, uint64(len(p))), p...)
}

// AppendText appends the length of s and s to b.
func AppendText(b []byte, s string) []byte {
	return append(binary.AppendUvarint(b, uint64(len(s))), s...)
}
