package textfile

import (
	"bufio"
	"fmt"
	"io"
	"unicode/utf16"
	"unicode/utf8"
)

// A utf16Reader converts UTF-16 to UTF-8. It refuses what is not valid, since a replacement character would make
// different values equal.
type utf16Reader struct {
	source *bufio.Reader
	high   int // the index of the high byte of a code unit
	line   int
	begun  bool
	text   []byte // that has not been read yet
	err    error
}

func (r *utf16Reader) Read(p []byte) (int, error) {
	for r.err == nil && len(r.text) < len(p) && (len(r.text) == 0 || r.source.Buffered() >= 4) {
		var c rune
		if c, r.err = r.next(); r.err == nil && (r.begun || c != '\ufeff') {
			r.text = utf8.AppendRune(r.text, c)
		}
		if r.begun = true; c == '\n' {
			r.line++
		}
	}
	n := copy(p, r.text)
	if r.text = append(r.text[:0], r.text[n:]...); n > 0 || len(r.text) > 0 {
		return n, nil
	}
	return 0, r.err
}

func (r *utf16Reader) next() (rune, error) {
	c, err := r.unit()
	if err != nil || !utf16.IsSurrogate(c) {
		return c, err
	}
	second, err := r.unit()
	if c = utf16.DecodeRune(c, second); err == io.EOF || err == nil && c == utf8.RuneError {
		err = r.invalid()
	}
	return c, err
}

func (r *utf16Reader) unit() (rune, error) {
	pair, err := r.source.Peek(2)
	if err == io.EOF && len(pair) == 1 {
		err = r.invalid()
	}
	if err != nil {
		return 0, err
	}
	c := rune(pair[r.high])<<8 | rune(pair[1-r.high])
	_, err = r.source.Discard(2)
	return c, err
}

func (r *utf16Reader) invalid() error {
	return fmt.Errorf("line %d: the file begins as UTF-16, but has half a character here: save all of it as UTF-8", r.line)
}
