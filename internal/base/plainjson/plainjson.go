// Package plainjson writes and reads JSON without reflection, for simulated services that would otherwise spend a third
// of a run in package encoding/json. One function lists the fields of a type for both directions.
//
// It writes the same bytes as encoding/json, since the sizes of records decide which of them a crash tears. It reads
// only what it writes, and leaves all other text and all errors to encoding/json. Libraries that are as fast generate
// code or would be a new module for all users.
package plainjson

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// A Codec writes the values that its methods are given, or reads into them. The zero value is ready for use.
type Codec struct {
	reading bool
	first   bool   // no member of the current object has been passed
	failed  bool   // the text is not as a Codec writes it
	out     []byte // written so far
	in      string // not read yet
}

// Marshal returns the JSON that code writes for v. It is valid until c is used again.
func Marshal[T any](c *Codec, v *T, code func(*T, *Codec)) []byte {
	*c = Codec{out: slices.Grow(c.out[:0], 256)}
	code(v, c)
	return c.out
}

// Unmarshal replaces v by the value in text.
func Unmarshal[T any](c *Codec, text string, v *T, code func(*T, *Codec)) error {
	var zero T
	*c, *v = Codec{reading: true, in: text, out: c.out}, zero
	if code(v, c); !c.failed && c.in == "" {
		return nil
	}
	*v = zero
	return json.Unmarshal([]byte(text), v)
}

// maybe writes a token if it is present, or reads it if it comes next. It reports whether it did.
func (c *Codec) maybe(token string, present bool) bool {
	if c.reading {
		c.in, present = strings.CutPrefix(c.in, token)
	} else if present {
		c.out = append(c.out, token...)
	}
	return present
}

func (c *Codec) expect(token byte) {
	switch {
	case !c.reading:
		c.out = append(c.out, token)
	case c.in != "" && c.in[0] == token:
		c.in = c.in[1:]
	default:
		c.fail()
	}
}

func (c *Codec) fail() { c.failed, c.in = true, "" }

// Begin begins an object.
func (c *Codec) Begin() {
	c.expect('{')
	c.first = true
}

// End ends an object.
func (c *Codec) End() {
	c.expect('}')
	c.first = false
}

// Key begins a member of an object, and returns c for its value.
func (c *Codec) Key(name string) *Codec {
	if !c.Optional(name, true) {
		c.fail()
	}
	return c
}

// Optional is like Key for a member with the option omitempty. It reports whether the value follows.
func (c *Codec) Optional(name string, present bool) bool {
	if !c.reading {
		if present {
			out := c.out
			if !c.first {
				out = append(out, ',')
			}
			c.out, c.first = append(append(append(out, '"'), name...), '"', ':'), false
		}
		return present
	}
	rest, separated := c.in, c.first
	if !separated {
		rest, separated = strings.CutPrefix(rest, ",")
	}
	end := 1 + len(name)
	if !separated || len(rest) < end+2 || rest[0] != '"' || rest[1:end] != name || rest[end:end+2] != `":` {
		return false
	}
	c.in, c.first = rest[end+2:], false
	return true
}

// True passes a boolean member with the option omitempty.
func (c *Codec) True(name string, v *bool) {
	if c.Optional(name, *v) {
		if *v = c.maybe("true", true); !*v {
			c.fail()
		}
	}
}

// plain has the bytes that stand for themselves in a string.
var plain = func() (plain [256]bool) {
	for b := ' '; b <= '~'; b++ {
		plain[b] = !strings.ContainsRune(`"\<>&`, b)
	}
	return plain
}()

// plainPrefix returns the number of plain bytes with which s begins.
func plainPrefix(s string) (n int) {
	for n < len(s) && plain[s[n]] {
		n++
	}
	return n
}

// Text passes a string.
func (c *Codec) Text(s *string) {
	if c.reading {
		*s = c.readText()
		return
	}
	out := append(c.out, '"')
	for rest := *s; ; {
		n := plainPrefix(rest)
		if out = append(out, rest[:n]...); n == len(rest) {
			break
		}
		if rest[n] != '"' && rest[n] != '\\' {
			quoted, _ := json.Marshal(*s) // which can't fail for a string
			c.out = append(c.out, quoted...)
			return
		}
		out, rest = append(out, '\\', rest[n]), rest[n+1:]
	}
	c.out = append(out, '"')
}

func (c *Codec) readText() string {
	c.expect('"')
	n := plainPrefix(c.in)
	text, rest := c.in[:n], c.in[n:]
	if strings.HasPrefix(rest, `\`) {
		unquoted := append(c.out[:0], text...)
		for strings.HasPrefix(rest, `\"`) || strings.HasPrefix(rest, `\\`) {
			n = 2 + plainPrefix(rest[2:])
			unquoted, rest = append(unquoted, rest[1:n]...), rest[n:]
		}
		text, c.out = string(unquoted), unquoted
	}
	c.in = rest
	c.expect('"')
	return text
}

// Number passes an integer. Negative ones and those of more than 9 digits are read by encoding/json.
func Number[T ~int | ~int64 | ~uint64](v *T, c *Codec) {
	switch {
	case !c.reading && *v < 0:
		c.out = strconv.AppendInt(c.out, int64(*v), 10)
	case !c.reading:
		c.out = strconv.AppendUint(c.out, uint64(*v), 10)
	default:
		n := 0
		for *v = 0; n < len(c.in) && c.in[n]-'0' <= 9; n++ {
			*v = *v*10 + T(c.in[n]-'0')
		}
		if n == 0 || n > 9 || n > 1 && c.in[0] == '0' {
			c.fail()
			return
		}
		c.in = c.in[n:]
	}
}

// Pointer passes a pointer to a value that code passes.
func Pointer[T any](p **T, c *Codec, code func(*T, *Codec)) {
	if c.maybe("null", *p == nil) {
		return
	}
	if c.reading {
		*p = new(T)
	}
	code(*p, c)
}

// List passes a slice whose elements code passes.
func List[S ~[]T, T any](list *S, c *Codec, code func(*T, *Codec)) {
	if c.maybe("null", *list == nil) {
		return
	}
	if c.expect('['); c.reading {
		*list = S{}
	}
	for i := 0; !c.failed && !c.maybe("]", i == len(*list)); i++ {
		if i > 0 {
			c.expect(',')
		}
		if c.reading {
			*list = append(*list, *new(T))
		}
		code(&(*list)[i], c)
	}
}

// Map passes a map whose values code passes.
func Map[T any](m *map[string]T, c *Codec, code func(*T, *Codec)) {
	if c.maybe("null", *m == nil) {
		return
	}
	keys := slices.AppendSeq(make([]string, 0, len(*m)), maps.Keys(*m))
	slices.Sort(keys)
	if c.expect('{'); c.reading {
		*m = make(map[string]T)
	}
	var value T
	for i := 0; !c.failed && !c.maybe("}", i == len(keys)); i++ {
		if i > 0 {
			c.expect(',')
		}
		var key string
		if value = *new(T); !c.reading {
			key, value = keys[i], (*m)[keys[i]]
		}
		c.Text(&key)
		c.expect(':')
		if code(&value, c); c.reading {
			(*m)[key] = value
		}
	}
}
