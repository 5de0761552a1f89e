package historyfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

// maxDepth is the maximum nesting depth of values.
const maxDepth = 64

// A parser reads values in EDN or JSON. It allocates nothing for most of them, because a history
// has millions.
//
// It parses a window of the file. If a value does not end in the window, it moves the window and
// parses that value again, so the code for the syntax never waits for input.
type parser struct {
	json   bool
	source io.Reader
	end    error // why source has no more; nil while it may

	window         []byte
	at, line       int
	mark, markLine int // the beginning of the outermost value
	depth          int // of collections and tags
	collections    int // those that are open

	stack []value // the values that were parsed and are not in a collection yet
	items []value // the items of collections
	texts []byte  // texts that differ from those in the window
}

// errWindow says that the window ends before the value does.
var errWindow = errors.New("the window ends")

func newParser(source io.Reader, json bool) *parser {
	return &parser{json: json, source: source, line: 1, markLine: 1}
}

func (p *parser) errorf(format string, values ...any) error {
	return &LineError{p.line, fmt.Errorf(format, values...)}
}

// ends returns the error for the end of the window inside a value.
func (p *parser) ends(inside string) error {
	if p.end != io.EOF {
		return errWindow
	}
	return p.errorf("the file ends inside %s", inside)
}

// unexpected returns the error for the next character.
func (p *parser) unexpected(want string) error {
	rest := p.window[p.at:]
	if !utf8.FullRune(rest) && p.end != io.EOF {
		return errWindow
	}
	c, size := utf8.DecodeRune(rest)
	if c == utf8.RuneError && size == 1 {
		return &LineError{p.line, errEncoding}
	}
	return p.errorf("unexpected %q%s", c, want)
}

// each calls take for each value of the file, or of the vector, list or array that is all of it.
func (p *parser) each(take func(v *value, line int) error) error {
	c, err := p.peek()
	closing := byte(0)
	if c == '[' {
		closing = ']'
	} else if c == '(' && !p.json {
		closing = ')'
	}
	if closing != 0 {
		p.at++
	}
	for err == nil {
		if rest := p.window[p.at:]; len(rest) > 1 && rest[0] == '\n' && rest[1] == '{' { // as in most files
			c, p.at, p.line = '{', p.at+1, p.line+1
		} else if c, err = p.peek(); err != nil {
			break
		}
		if c == closing && closing != 0 {
			p.at++
			if _, err = p.peek(); err == nil {
				return p.retry(func() error { return p.unexpected(" after the history") })
			}
			closing = 0
			break
		}
		line := p.line
		if err = p.retry(p.value); err == nil {
			err = atLine(line, take(p.top(), line))
		}
	}
	switch {
	case err != io.EOF:
		return err
	case closing != 0:
		return p.errorf("the file ends before the closing %q", closing)
	}
	return nil
}

// peek returns the first byte of the next outermost value, or [io.EOF].
func (p *parser) peek() (c byte, err error) {
	err = p.retry(func() (err error) {
		c, err = p.skip()
		return err
	})
	return c, err
}

// retry calls parse until the window is large enough for it.
func (p *parser) retry(parse func() error) error {
	p.mark, p.markLine = p.at, p.line
	for {
		p.depth, p.collections = 0, 0
		p.stack, p.items, p.texts = p.stack[:0], p.items[:0], p.texts[:0]
		err := parse()
		switch {
		case p.at-p.mark > MaxLine, err == errWindow && len(p.window)-p.mark > MaxLine:
			return &LineError{p.markLine, fmt.Errorf("a value is longer than %d bytes", MaxLine)}
		case err != errWindow:
			return err
		case p.end != nil:
			return &LineError{p.line, p.end}
		}
		p.move()
	}
}

// move moves the window to the mark, and at least doubles what it has from there on, so that no
// value is parsed more than a few times.
func (p *parser) move() {
	const leastRead = 64 << 10
	kept := copy(p.window, p.window[p.mark:])
	p.window = slices.Grow(p.window[:kept], max(leastRead, kept))
	for p.end == nil && len(p.window) <= 2*kept && len(p.window) < cap(p.window) {
		var n int
		n, p.end = p.source.Read(p.window[len(p.window):cap(p.window)])
		p.window = p.window[:len(p.window)+n]
	}
	p.at, p.mark, p.line = 0, 0, p.markLine
}

// parseText parses the first value of a text in EDN, and returns what follows it.
func (p *parser) parseText(text []byte) (v *value, rest []byte, err error) {
	p.window, p.at, p.end = text, 0, io.EOF
	if _, err = p.peek(); err == io.EOF {
		return absent, nil, nil
	} else if err == nil {
		err = p.retry(p.value)
	}
	if err != nil {
		return nil, nil, errors.Unwrap(err)
	}
	return p.top(), text[p.at:], nil
}

// skip skips whitespace and comments. It returns the next byte without consuming it, or [io.EOF].
// Commas are whitespace in EDN, and between the events of a file in JSON.
func (p *parser) skip() (byte, error) {
	for {
		if p.depth == 0 {
			p.mark, p.markLine = p.at, p.line
		}
		if p.at == len(p.window) {
			if p.end == io.EOF {
				return 0, io.EOF
			}
			return 0, errWindow
		}
		var err error
		switch c := p.window[p.at]; {
		case c == '\n':
			p.line++
			p.at++
		case c == ' ', c == '\t', c == '\r', c == ',' && (!p.json || p.depth == 0):
			p.at++
		case c == ';' && !p.json, c == '#' && p.json:
			err = p.skipLine()
		case c == '#', c == '/' && p.json:
			switch rest := p.window[p.at:]; {
			case len(rest) == 1 && p.end != io.EOF:
				return 0, errWindow
			case bytes.HasPrefix(rest, []byte("#_")):
				p.at += 2
				err = p.discard("the value after #_")
			case bytes.HasPrefix(rest, []byte("//")):
				err = p.skipLine()
			case bytes.HasPrefix(rest, []byte("/*")):
				err = p.skipBlock()
			default:
				return c, nil
			}
		case p.json && p.depth == 0 && (c < ' ' || c >= utf8.RuneSelf):
			if !utf8.FullRune(p.window[p.at:]) && p.end != io.EOF {
				return 0, errWindow
			}
			r, size := utf8.DecodeRune(p.window[p.at:])
			if !isUnusualSpace(r) {
				return c, nil
			}
			p.at += size
		default:
			return c, nil
		}
		if err != nil {
			return 0, err
		}
	}
}

func (p *parser) skipLine() error {
	n := bytes.IndexAny(p.window[p.at:], "\r\n")
	if n < 0 {
		if p.end != io.EOF {
			return errWindow
		}
		n = len(p.window) - p.at
	}
	p.at += n
	return nil
}

func (p *parser) skipBlock() error {
	comment, _, closed := bytes.Cut(p.window[p.at+len("/*"):], []byte("*/"))
	if !closed {
		return p.ends("a comment")
	}
	p.line += bytes.Count(comment, []byte("\n"))
	p.at += len(comment) + len("/**/")
	return nil
}

// value parses the value that begins at the next byte, and pushes it on the stack.
func (p *parser) value() error {
	if p.json {
		return p.jsonValue()
	}
	return p.ednValue()
}

// descend enters a value.
func (p *parser) descend() error {
	if p.depth++; p.depth > maxDepth {
		return p.errorf("values are nested more than %d deep", maxDepth)
	}
	return nil
}

// inside returns the next byte in a collection that began in a line.
func (p *parser) inside(closing byte, line int) (byte, error) {
	if p.at < len(p.window) && plainStart[p.window[p.at]] {
		return p.window[p.at], nil
	}
	c, err := p.skip()
	if err == io.EOF {
		err = p.errorf("the file ends before the %q for the bracket in line %d", closing, line)
	}
	return c, err
}

// plainStart has the bytes with which neither whitespace nor a comment begins.
var plainStart = allBut(" \t\r\n,;#/")

func allBut(members string) (set [256]bool) {
	for c := range set {
		set[c] = bytes.IndexByte([]byte(members), byte(c)) < 0
	}
	return set
}

func (p *parser) push(kind valueKind, text []byte) {
	if len(p.stack) == cap(p.stack) {
		p.stack = slices.Grow(p.stack, 16)
	}
	p.stack = p.stack[:len(p.stack)+1]
	p.top().become(kind, text)
}

// become sets the fields in place, which is faster than assigning a value.
func (v *value) become(kind valueKind, text []byte) {
	v.kind, v.set, v.text, v.items = kind, false, text, nil
}

// integerEnd returns the end of the digits that begin at an index. A leading zero ends them.
func integerEnd(text []byte, at int) int {
	if text[at] == '0' {
		return at + 1
	}
	for at < len(text) && isDigit(text[at]) {
		at++
	}
	return at
}

// top returns the value that was parsed last.
func (p *parser) top() *value { return &p.stack[len(p.stack)-1] }

// collect consumes a closing bracket, and replaces the values above base by a collection of them.
func (p *parser) collect(kind valueKind, base int) {
	p.at++
	p.depth--
	items := p.stack[base:]
	if p.collections--; p.collections > 0 { // the items of the outermost one can stay where they are
		first := len(p.items)
		p.items = append(p.items, items...)
		items, p.stack = p.items[first:], p.stack[:base]
	}
	p.push(kind, nil)
	p.top().items = items
}

// plainText has the bytes of a string that need no attention.
var plainText = func() (set [256]bool) {
	for c := byte(' '); c < utf8.RuneSelf; c++ {
		set[c] = c != '"' && c != '\\'
	}
	return set
}()

// quoted parses a string.
func (p *parser) quoted(kind valueKind) error {
	window, begin := p.window, p.at+1
	end := begin
	for end < len(window) && plainText[window[end]] {
		end++
	}
	if end < len(window) && window[end] == '"' {
		p.at = end + 1
		p.push(kind, window[begin:end])
		return nil
	}
	first := len(p.texts)
	for p.at = begin; p.at < len(window); {
		c := window[p.at]
		p.at++
		switch {
		case c == '"' && p.json && !utf8.Valid(p.texts[first:]):
			return &LineError{p.line, errEncoding}
		case c == '"':
			p.push(kind, p.texts[first:])
			return nil
		case c == '\\':
			if err := p.escape(); err != nil {
				return err
			}
			continue
		case p.json && (c == '\n' || c == '\r'):
			return p.errorf(`the line ends inside a string: want its closing quote, or \n for a line break`)
		case c == '\n':
			p.line++
		}
		p.texts = append(p.texts, c)
	}
	return p.ends("a string")
}

// escape parses what follows a backslash in a string.
func (p *parser) escape() error {
	if p.at == len(p.window) {
		return p.ends("a string")
	}
	c := p.window[p.at]
	p.at++
	if i := bytes.IndexByte([]byte(`trnbf\"/`), c); i >= 0 {
		p.texts = append(p.texts, "\t\r\n\b\f\\\"/"[i])
		return nil
	}
	if c != 'u' {
		return p.errorf(`\%c in a string: want one of \t \r \n \\ \" \uXXXX`, c)
	}
	code, err := p.hexadecimal()
	if err == nil && utf16.IsSurrogate(code) {
		var low rune
		if len(p.window)-p.at < 2 {
			return p.ends("a string")
		} else if string(p.window[p.at:p.at+2]) == `\u` {
			p.at += 2
			low, err = p.hexadecimal()
		}
		if code = utf16.DecodeRune(code, low); err == nil && code == utf8.RuneError {
			err = p.errorf("half of a surrogate pair in a string")
		}
	}
	p.texts = utf8.AppendRune(p.texts, code)
	return err
}

func (p *parser) hexadecimal() (rune, error) {
	if len(p.window)-p.at < 4 {
		return 0, p.ends("a string")
	}
	digits := string(p.window[p.at : p.at+4])
	p.at += 4
	code, err := strconv.ParseUint(digits, 16, 16)
	if err != nil {
		return 0, p.errorf(`\u before %q in a string: want four hexadecimal digits`, digits)
	}
	return rune(code), nil
}

// word consumes a number of bytes, and all that follow them and are in a set.
func (p *parser) word(set *[256]bool, least int) ([]byte, error) {
	window, begin := p.window, p.at
	end := min(begin+least, len(window))
	for end < len(window) && set[window[end]] {
		end++
	}
	if end == len(window) && p.end != io.EOF {
		return nil, errWindow
	}
	p.at = end
	return window[begin:end], nil
}
