package sketch

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/base/redact"
)

const (
	longNumber = 16      // digits
	longText   = 200     // bytes, from which a key is not printed whole
	shortestID = 28      // characters, which a UUID exceeds
	hugeText   = 4 << 10 // bytes, of which no more are ever formatted
)

// scalar writes a value without parts. An ID keeps as much as tells it from all others.
func (d *draft) scalar(v *Value) {
	text := v.text
	switch {
	case len(text) > hugeText:
		text = prose.WithoutEnd(text, d.census.checksum(text))
	case v.raw != "" && d.census != nil && d.census.spellings[text] > 1:
		text = v.raw
	case v.kind == numberKind && d.terse:
		text = d.census.number(v)
	case isID(text):
		text = d.census.abridged(text)
	}
	if v.kind == stringKind {
		d.write(quote(text, d.room))
	} else {
		d.write(Abridge(text, d.room))
	}
}

// key returns the name of a field or the key of a map.
func (p *Printer) key(name string) string {
	if isID(name) {
		return p.census.abridged(name)
	}
	if len(name) <= longText {
		return name
	}
	return prose.WithoutEnd(name, prose.Checksum(name))
}

// quote returns a string literal that is not much longer than room.
func quote(text string, room int) string {
	if room >= maxText/2 {
		return prose.Shorten(strconv.Quote(redact.Text(text)))
	}
	return strconv.Quote(Abridge(text, room))
}

// isID reports whether a text looks like a hash, a key or a random ID: a long word whose characters have no pattern.
func isID(text string) bool {
	if len(text) < shortestID || len(text) > maxText {
		return false
	}
	var counts [unicode.MaxASCII + 1]int
	isHex, turns, previous := true, 0, 0
	for _, c := range strings.TrimPrefix(text, "0x") {
		if c > unicode.MaxASCII || !unicode.IsLetter(c) && !unicode.IsDigit(c) && !strings.ContainsRune("-_+/=", c) {
			return false
		}
		counts[c]++
		isHex = isHex && strings.ContainsRune("0123456789abcdefABCDEF-", c)
		// Words and names seldom turn between digits, small letters and capitals, as base 32 and base 64 keep doing.
		sort := slices.IndexFunc([]func(rune) bool{unicode.IsDigit, unicode.IsLower, unicode.IsUpper}, func(is func(rune) bool) bool {
			return is(c)
		})
		if sort >= 0 && sort != previous {
			turns, previous = turns+1, sort
		}
	}
	isPadded := slices.Max(counts[:]) > len(text)/4
	return !isPadded && (isHex || 3*turns > len(text))
}

func (cs *census) noteLong(text string) {
	if len(text) >= longNumber {
		cs.long = append(cs.long, text)
	}
}

// number returns a number. One that is too long to be a quantity is taken for an ID, or is named if it is a limit.
func (cs *census) number(v *Value) string {
	const near = 16
	switch {
	case len(v.text) < longNumber || v.bits == 0: // the numbers of JSON have no bits
		return v.text
	case v.bits == math.MaxInt64:
		return "MaxInt64"
	case v.bits == math.MaxUint64:
		return "MaxUint64"
	case v.bits > math.MaxUint64-near:
		return fmt.Sprint("MaxUint64-", math.MaxUint64-v.bits)
	case strings.HasSuffix(v.text, "000"): // such as a time in nanoseconds
		return v.text
	}
	return cs.unique(v.text, 6)
}

// abridged returns the beginning of an ID, and its end too if another text of the report begins in the same way.
func (cs *census) abridged(text string) string {
	if cs == nil || cs.alone || redact.Text(text) != text { // a cut might separate a secret from its name
		return text
	}
	shortest := 8
	if strings.HasPrefix(text, "0x") {
		shortest += len("0x")
	}
	return cs.unique(text, shortest)
}

// unique returns at least so many bytes of a text, which no other text of the report has.
func (cs *census) unique(text string, shortest int) string {
	for _, kept := range [][2]int{{shortest, 0}, {shortest, 6}, {2 * shortest, 12}} {
		if kept[0]+kept[1]+len("…") >= len(text) {
			break
		}
		head, tail := text[:kept[0]], text[len(text)-kept[1]:]
		looksAlike := func(other string) bool {
			return other != text && strings.HasPrefix(other, head) && strings.HasSuffix(other, tail)
		}
		if !slices.ContainsFunc(cs.long, looksAlike) {
			return strings.ToValidUTF8(head+"…"+tail, "")
		}
	}
	return text
}
