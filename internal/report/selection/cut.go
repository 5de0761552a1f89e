package selection

import (
	"regexp"
	"slices"
	"strings"
)

// A Cutter shortens the texts of one report. It keeps what the violation is about, and where a text differs from the most
// similar one that it has seen.
type Cutter struct {
	Focus *Focus
	seen  []string // that were too long
}

// A span is a range of bytes of a text.
type span struct{ from, to int }

// Cut returns about width bytes of a text, with "…" for each part that it leaves out.
func (c *Cutter) Cut(text string, width int) string { return c.cut(text, width, nil) }

func (c *Cutter) cut(text string, width int, wanted []span) string {
	if len(text) <= width {
		return text
	}
	kept := make([]bool, len(text))
	room := width
	keep := func(from, to int) {
		for i := max(from, 0); i < min(to, len(text)) && room > 0; i++ {
			if !kept[i] {
				kept[i] = true
				room--
			}
		}
	}
	places := slices.Concat(c.Focus.places(text), c.differences(text), wanted)
	places = append(places, span{0, 0}, span{len(text), len(text)})
	keep(0, width/5)
	// The context of all places grows evenly, mostly to the right, where the value of a name is.
	for context := 0; room > 0; context++ {
		for _, p := range places {
			keep(p.from-context/2, p.to+context)
		}
	}
	var b strings.Builder
	skips := false
	for i, r := range text {
		if kept[i] {
			b.WriteRune(r)
		} else if !skips {
			b.WriteString("…")
		}
		skips = !kept[i]
	}
	return b.String()
}

// differences returns the first and the last place at which a text differs from the most similar other one.
func (c *Cutter) differences(text string) (places []span) {
	if !slices.Contains(c.seen, text) {
		c.seen = append(c.seen, text)
	}
	most := 0
	for _, other := range c.seen {
		shorter := min(len(text), len(other))
		head, tail := 0, 0
		for head < shorter && text[head] == other[head] {
			head++
		}
		for head+tail < shorter && text[len(text)-1-tail] == other[len(other)-1-tail] {
			tail++
		}
		if other != text && head+tail > most {
			most = head + tail
			places = []span{{head, head + 1}, {len(text) - tail - 1, len(text) - tail}}
		}
	}
	return places
}

var (
	// columns matches a string, which must stay as it is, or a long list of names.
	columns   = regexp.MustCompile(`'[^']*'|((?:[a-zA-Z_"][\w."]*, ?){3})(?:[a-zA-Z_"][\w."]*, ?)+[a-zA-Z_"][\w."]*`)
	constants = regexp.MustCompile(`(?i)\b(null|true|false|default)\b`)
	clauses   = regexp.MustCompile(`(?i)\b(values|from|where|on conflict)\b`)
)

// CutSQL is like Cut for a statement. The names of columns go first, then the middles of long strings.
func (c *Cutter) CutSQL(sql string, width int) string {
	if len(sql) <= width {
		return sql
	}
	sql = columns.ReplaceAllStringFunc(sql, func(match string) string {
		switch {
		case match[0] == '\'':
			return c.Cut(match, width/4)
		case constants.MatchString(match):
			return match
		}
		return columns.FindStringSubmatch(match)[1] + "…"
	})
	var wanted []span
	for _, at := range clauses.FindAllStringIndex(sql, 3) {
		wanted = append(wanted, span{at[0], at[1]})
	}
	return c.cut(sql, width, wanted)
}
