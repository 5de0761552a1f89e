package historyfile

import (
	"bytes"
	"regexp"
	"strconv"
	"strings"

	"seedbed.example/internal/base/prose"
)

// jsonValue parses a value in JSON. It also takes comments and trailing commas. Package json would
// need ten times as long, and accepts repeated fields and text that is not UTF-8.
func (p *parser) jsonValue() error {
	switch c := p.window[p.at]; {
	case c == '"':
		return p.quoted(jsonString)
	case c == '{':
		return p.jsonCollection(mapValue, '}')
	case c == '[':
		return p.jsonCollection(sequenceValue, ']')
	case c == '\'' || c > '~':
		return p.unexpected(`: want strings in straight double quotes, as in "ok"`)
	case !jsonLetters[c]:
		return p.unexpected(": want a value")
	}
	word, err := p.word(&jsonLetters, 1)
	switch {
	case err != nil:
		return err
	case isPlainInteger(word):
		p.push(numberValue, word)
	case string(word) == "true", string(word) == "false":
		p.push(symbolValue, word)
	case string(word) == "null":
		p.push(nilValue, nil)
	default:
		number, ok := normalNumber(string(word))
		if !ok {
			return p.errorf("%s is not JSON: want a number, a string in double quotes, true, false or null",
				prose.Excerpt(string(word)))
		}
		p.push(numberValue, []byte(number))
	}
	return nil
}

// jsonLetters has the bytes of numbers and of words such as null.
var jsonLetters = allBut(" \t\r\n,:{}[]\"/#")

// jsonCollection parses an object or an array.
func (p *parser) jsonCollection(kind valueKind, closing byte) error {
	base, line := len(p.stack), p.line
	p.at++
	p.collections++
	if err := p.descend(); err != nil {
		return err
	}
	for {
		if kind == mapValue && p.plainFields() {
			p.collect(kind, base)
			return nil
		}
		c, err := p.inside(closing, line)
		if err != nil {
			return err
		}
		if c == closing {
			p.collect(kind, base)
			return nil
		}
		if kind == mapValue {
			if err := p.jsonName(c, line); err != nil {
				return err
			}
		}
		if err := p.jsonValue(); err != nil {
			return err
		}
		if p.at < len(p.window) && p.window[p.at] == ',' {
			p.at++
		} else if c, err = p.inside(closing, line); err != nil {
			return err
		} else if c == ',' {
			p.at++
		} else if c != closing {
			return p.unexpected(": want a comma, or the " + strconv.QuoteRune(rune(closing)) +
				" for the bracket in line " + strconv.Itoa(line))
		}
	}
}

// plainFields parses the next fields of an object while they have no escapes and no spaces but one after the colon
// or comma, and their values are strings, plain integers or booleans. It reports whether the closing brace is next.
// It leaves all else to [parser.jsonCollection], and is faster because it keeps the state in registers.
func (p *parser) plainFields() (closed bool) {
	window, at, stack := p.window, p.at, p.stack
	for !closed && len(stack)+2 <= cap(stack) && at < len(window) {
		name := at
		if window[name] == ' ' {
			name++
		}
		colon := plainStringEnd(window, name)
		if colon+2 >= len(window) || window[colon] != ':' {
			break
		}
		begin := colon + 1
		if window[begin] == ' ' {
			begin++
		}
		kind, end, quotes := symbolValue, begin, 0
		switch rest := window[begin:]; {
		case rest[0] == '"':
			kind, end, quotes = jsonString, plainStringEnd(window, begin), 1
		case isDigit(rest[0]):
			kind, end = numberValue, integerEnd(window, begin)
		case bytes.HasPrefix(rest, []byte("true")):
			end += len("true")
		case bytes.HasPrefix(rest, []byte("false")):
			end += len("false")
		}
		if end == begin || end == len(window) || window[end] != ',' && window[end] != '}' {
			break
		}
		stack = stack[:len(stack)+2]
		stack[len(stack)-2].become(jsonString, window[name+1:colon-1])
		stack[len(stack)-1].become(kind, window[begin+quotes:end-quotes])
		if at, closed = end, window[end] == '}'; !closed {
			at++
		}
	}
	p.at, p.stack = at, p.stack[:len(stack)]
	return closed
}

// plainStringEnd returns the index after a string without escapes that begins at an index, or else the length.
func plainStringEnd(text []byte, at int) int {
	if at < len(text) && text[at] == '"' {
		for at++; at < len(text) && plainText[text[at]]; {
			at++
		}
		if at < len(text) && text[at] == '"' {
			return at + 1
		}
	}
	return len(text)
}

// jsonName parses the name of a field, which begins with c, and all up to its value.
func (p *parser) jsonName(c byte, line int) error {
	if c != '"' {
		return p.unexpected(" in the object from line " + strconv.Itoa(line) +
			`: want the name of a field in straight double quotes, as in "client"`)
	}
	err := p.quoted(jsonString)
	if rest := p.window[p.at:]; err == nil && len(rest) > 1 && rest[0] == ':' && plainStart[rest[1]] {
		p.at++
		return nil
	} else if err == nil {
		c, err = p.inside('}', line)
	}
	if err != nil {
		return err
	}
	if c != ':' {
		return p.unexpected(": want a colon after the name of a field")
	}
	p.at++
	_, err = p.inside('}', line)
	return err
}

var jsonNumber = regexp.MustCompile(`^(-?)(0|[1-9][0-9]*)(?:\.([0-9]+))?(?:[eE]([+-]?[0-9]{1,9}))?$`)

// normalNumber returns the same text for numbers that are equal, such as 100, 100.0 and 1e2. It
// does not round.
func normalNumber(word string) (string, bool) {
	parts := jsonNumber.FindStringSubmatch(word)
	if parts == nil {
		return "", false
	}
	sign, all := parts[1], strings.TrimLeft(parts[2]+parts[3], "0")
	digits := strings.TrimRight(all, "0")
	exponent, _ := strconv.Atoi(parts[4])
	exponent += len(all) - len(digits) - len(parts[3])
	const mostZeros = 30
	switch point := len(digits) + exponent; {
	case digits == "":
		return "0", true
	case exponent > mostZeros || point < -mostZeros:
		return sign + digits + "e" + strconv.Itoa(exponent), true
	case exponent >= 0:
		return sign + digits + strings.Repeat("0", exponent), true
	case point > 0:
		return sign + digits[:point] + "." + digits[point:], true
	default:
		return sign + "0." + strings.Repeat("0", -point) + digits, true
	}
}
