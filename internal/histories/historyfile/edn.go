package historyfile

import (
	"bytes"
	"io"

	"seedbed.example/internal/base/prose"
)

// ednValue parses a value in EDN, the extensible data notation of Clojure
// (https://github.com/edn-format/edn), or one of the other things that Clojure prints.
func (p *parser) ednValue() error {
	switch p.window[p.at] {
	case '{':
		return p.ednCollection(mapValue, '}')
	case '[':
		if p.plainVector() {
			return nil
		}
		return p.ednCollection(sequenceValue, ']')
	case '(':
		return p.ednCollection(sequenceValue, ')')
	case '"':
		return p.quoted(stringValue)
	case '#':
		return p.dispatch()
	case '}', ']', ')':
		return p.unexpected("")
	default:
		return p.ednWord()
	}
}

// required parses a value that must follow.
func (p *parser) required(inside string) error {
	err := p.descend()
	if err == nil {
		_, err = p.skip()
	}
	if err == io.EOF {
		return p.ends(inside)
	} else if err == nil {
		err = p.ednValue()
	}
	p.depth--
	return err
}

// discard parses a value that must follow, and drops it.
func (p *parser) discard(inside string) error {
	base := len(p.stack)
	err := p.required(inside)
	p.stack = p.stack[:base]
	return err
}

// ednCollection parses a list, vector, set or map.
func (p *parser) ednCollection(kind valueKind, closing byte) error {
	base, line := len(p.stack), p.line
	p.at++
	p.collections++
	err := p.descend()
	for err == nil {
		p.plainWords()
		var c byte
		switch c, err = p.inside(closing, line); {
		case err != nil:
		case c != closing:
			err = p.ednValue()
		case kind == mapValue && (len(p.stack)-base)%2 != 0:
			err = p.errorf("a map has a key without a value")
		default:
			p.collect(kind, base)
			return nil
		}
	}
	return err
}

// plainWords parses the next keywords and plain integers in a collection, which are most of a history. It leaves
// all else to [parser.ednValue], and is faster because it keeps the state in registers.
func (p *parser) plainWords() {
	window, at, stack := p.window, p.at, p.stack
	for at < len(window) && len(stack) < cap(stack) {
		c, end, kind := window[at], at+1, numberValue
		if c == ' ' || c == ',' {
			at++
			continue
		} else if c == ':' {
			for kind = keywordValue; end < len(window) && ednLetters[window[end]]; {
				end++
			}
		} else if end = integerEnd(window, at); end == at {
			break
		}
		if end == len(window) || ednLetters[window[end]] {
			break
		}
		stack = stack[:len(stack)+1]
		stack[len(stack)-1].become(kind, window[at:end])
		at = end
	}
	p.at, p.stack = at, p.stack[:len(stack)]
}

// plainVector parses a vector of keywords, plain integers and nil inside a collection, and reports whether there was
// one. Such steps are most of a history of transactions, and their items need not pass through the stack.
//
// The list in a step such as [:r 1 [4 5 6]] gets its text instead of items, since it is only ever copied.
func (p *parser) plainVector() bool {
	if p.collections == 0 || p.depth+2 > maxDepth {
		return false
	}
	window, items, first := p.window, p.items, len(p.items)
	for at := p.at + 1; at < len(window) && len(items) < cap(items); {
		items = items[:len(items)+1]
		item, end := &items[len(items)-1], at+1
		switch {
		case isDigit(window[at]):
			end = integerEnd(window, at)
			item.become(numberValue, window[at:end])
		case window[at] == ':':
			for end < len(window) && ednLetters[window[end]] {
				end++
			}
			item.become(keywordValue, window[at:end])
		case window[at] == '[' && len(items) == first+3 && string(items[first].text) == ":r":
			end = plainListEnd(window, at)
			item.become(sequenceValue, window[at:end])
		case bytes.HasPrefix(window[at:], []byte("nil")):
			end = at + len("nil")
			item.become(nilValue, nil)
		default:
			return false
		}
		if end == len(window) || window[end] != ' ' && window[end] != ']' {
			return false
		}
		at = end + 1
		if window[end] == ']' {
			p.push(sequenceValue, nil)
			p.top().items = items[first:]
			p.at, p.items = at, p.items[:len(items)]
			return true
		}
	}
	return false
}

// plainListEnd returns the end of a vector that begins at an index, if it has plain integers with one space between
// them. Otherwise it returns the index.
func plainListEnd(text []byte, begin int) int {
	for at := begin + 1; at < len(text); {
		end := integerEnd(text, at)
		switch {
		case end == at || end == len(text):
			return begin
		case text[end] == ']':
			return end + 1
		case text[end] != ' ':
			return begin
		}
		at = end + 1
	}
	return begin
}

// dispatch parses a value that starts with #: a set, a number such as ##Inf, a regular expression,
// a variable, or a tagged value, whose tag is ignored.
func (p *parser) dispatch() error {
	if p.at++; p.at == len(p.window) {
		return p.ends("a tagged value")
	}
	switch c := p.window[p.at]; {
	case c == '{':
		err := p.ednCollection(sequenceValue, '}')
		if err == nil {
			p.top().set = true
		}
		return err
	case c == '"':
		return p.pattern()
	case c == '#' || c == '\'':
		p.at++
		name, err := p.word(&ednLetters, 0)
		if err == nil && len(name) == 0 {
			return p.errorf("want a name after #%c", c)
		}
		p.push(symbolValue, name)
		return err
	case c == ' ' || c == '\t' || c == ',' || c == '\r' || c == '\n': // Clojure allows these before a tag
		if err := p.discard("a tag"); err != nil {
			return err
		}
		return p.required("a tagged value")
	case !ednLetters[c] || isDigit(c):
		return p.unexpected(": want a tag after #")
	}
	if _, err := p.word(&ednLetters, 0); err != nil {
		return err
	}
	return p.required("a tagged value")
}

// pattern parses a regular expression, in which a backslash may precede anything.
func (p *parser) pattern() error {
	for end := p.at + 1; end < len(p.window); end++ {
		switch p.window[end] {
		case '\\':
			end++
		case '"':
			text := p.window[p.at+1 : end]
			p.at, p.line = end+1, p.line+bytes.Count(text, []byte("\n"))
			p.push(stringValue, text)
			return nil
		}
	}
	return p.ends("a regular expression")
}

// ednLetters has the bytes of numbers, keywords and symbols.
var ednLetters = allBut(" \t\r\n,{}[]()\";")

// ednWord parses a number, a keyword, a symbol or a character. It normalizes numbers.
func (p *parser) ednWord() error {
	least := 1
	if p.window[p.at] == '\\' && p.at+1 < len(p.window) && p.window[p.at+1] > ' ' && p.window[p.at+1] != ',' {
		least = 2 // the character may be a bracket
	}
	word, err := p.word(&ednLetters, least)
	switch {
	case err != nil:
		return err
	case word[0] == ':':
		p.push(keywordValue, word)
	case isPlainInteger(word):
		p.push(numberValue, word)
	case string(word) == "nil":
		p.push(nilValue, nil)
	case !beginsLikeNumber(word):
		p.push(symbolValue, word)
	default:
		number, ok := normalEDNNumber(string(word))
		if !ok {
			return p.errorf("%s is not a number", prose.Excerpt(string(word)))
		}
		p.push(numberValue, []byte(number))
	}
	return nil
}

func beginsLikeNumber(word []byte) bool {
	digits := bytes.TrimLeft(word, "+-")
	return len(digits) > 0 && isDigit(digits[0])
}
