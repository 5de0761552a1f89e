package history

import (
	"regexp"
	"strconv"
	"strings"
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
				excerpt(string(word)))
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
