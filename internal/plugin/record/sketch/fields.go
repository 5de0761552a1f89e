package sketch

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/sorted"
)

// maxFields is how many values the card of a server shows.
const maxFields = 8

// A card shows a server that says nothing about itself by its fields. If they are too many, it shows those that have
// changed last, but a part of each changed field before a second part of any. Constants get what room is left.
type card struct {
	varying map[string]bool // the names of the rows that change at some time in the run
	draws   int
	rows    map[string]row // by name
}

// drawCards returns the parts for each of the states that a server has had.
func drawCards(states []*Value) [][]Part {
	// A field that is about to change matters more than a constant, so the card looks at the whole run first.
	preview := card{varying: make(map[string]bool)}
	for _, state := range states {
		for _, r := range slices.Concat(preview.rowsOf(state)...) {
			preview.varying[r.Name] = preview.varying[r.Name] || r.since > 1
		}
	}
	c := card{varying: preview.varying}
	all := make([][]Part, len(states))
	for i, state := range states {
		all[i] = c.draw(state)
	}
	return all
}

// A row is a value that fits on a line, and the drawing that has first had it.
type row struct {
	Item
	since int
}

func latestFirst(a, b row) int { return cmp.Compare(b.since, a.since) }

// rowsOf returns the rows of each field of the next state.
func (c *card) rowsOf(state *Value) (byField [][]row) {
	c.draws++
	for _, field := range state.Fields() {
		byField = append(byField, c.appendRows(nil, field))
	}
	c.rows = make(map[string]row, len(c.rows))
	for _, r := range slices.Concat(byField...) {
		c.rows[r.Name] = r
	}
	return byField
}

// draw returns the parts for the next state, in the order of their declaration.
func (c *card) draw(state *Value) []Part {
	const afterAllOthers = 1 << 20
	var rows []row
	turns := make(map[string]int) // how many rows of the same field go before a row
	for _, parts := range c.rowsOf(state) {
		rows = append(rows, parts...)
		sorted.StableFunc(parts, latestFirst)
		for i, r := range parts {
			turns[r.Name] = i
			if !c.varying[r.Name] {
				turns[r.Name] += afterAllOthers
			} else if r.since == 1 { // it has not changed yet
				turns[r.Name] += maxFields
			}
		}
	}
	latest := slices.Clone(rows)
	sorted.StableFunc(latest, func(a, b row) int { return cmp.Or(turns[a.Name]-turns[b.Name], latestFirst(a, b)) })
	latest = latest[:min(len(latest), maxFields)]
	var s Sketch
	for _, r := range rows {
		if slices.Contains(latest, r) {
			s.Field(label(r, latest), "%s", r.Value.within(2*Width))
		}
	}
	return s.Parts
}

// label returns the name of a row. A long one lacks as much of its beginning as leaves it clear among those that are shown.
func label(r row, shown []row) string {
	const longest = 20
	parts := PartsOf(r.Name)
	for len(parts) > 1 && len(strings.Join(parts, ".")) > longest {
		shorter := parts[1:]
		isAlike := func(other row) bool {
			return other != r && strings.HasSuffix(other.Name, "."+strings.Join(shorter, "."))
		}
		if strings.Contains(parts[0], "[") || slices.ContainsFunc(shown, isAlike) { // an index says which element it is
			break
		}
		parts = shorter
	}
	return strings.Join(parts, ".")
}

// appendRows appends an item, or its last parts if it is too long.
func (c *card) appendRows(rows []row, item Item) []row {
	const mostParts = 32
	v := item.Value
	if v.size <= Width || len(v.items) == 0 {
		known := c.rows[item.Name]
		if !Equal(known.Value, v) {
			known = row{item, c.draws}
		}
		return append(rows, known)
	}
	for i := max(0, len(v.items)-mostParts); i < len(v.items); i++ {
		part := v.items[i]
		if v.kind == structKind {
			part.Name = item.Name + "." + part.Name
		} else {
			part.Name = item.Name + "[" + cmp.Or(part.Name, strconv.Itoa(v.unread+i)) + "]"
		}
		rows = c.appendRows(rows, part)
	}
	return rows
}

// OfStatus returns the sketch of a server that has no fields but a status, such as "leader, term 2, last index 5". Each name
// with a value is a field, so that a step shows only those that it changes.
func OfStatus(status string) (s Sketch) {
	var rest []string
	for _, item := range strings.Split(status, ", ") {
		field := namedValue.FindStringSubmatch(item)
		if field == nil {
			rest = append(rest, item)
			continue
		}
		s.Field(field[1], "%s", field[2])
	}
	// A list with commas in it would be torn apart.
	if len(s.Parts) < 2 || strings.ContainsAny(strings.Join(rest, ""), `[]{}()"`) {
		return Sketch{Parts: []Part{{Kind: "text", Text: status}}}
	}
	if rest != nil {
		s.Parts = slices.Insert(s.Parts, 0, Part{Kind: "text", Text: strings.Join(rest, ", ")})
	}
	return s
}

// namedValue matches words that are followed by a value which begins with no letter, such as "voters [1 2]" or "term=2".
var namedValue = regexp.MustCompile(`^(\pL[\pL_ ]*?)(?:=|:? )([^\pL ].*)$`)

// stateOf returns the state of a server that draws itself, or nil if the sketch is empty.
func stateOf(parts []Part, old *Value) *Value {
	var items []Item
	for _, p := range parts {
		name, text := p.Text, p.Content
		switch p.Kind {
		case "legend", "notation":
			continue
		case "role":
			name, text = "role", p.Text
		case "text":
			name, text = "status", p.Text
		case "gauge":
			text = strconv.Itoa(p.Value)
		case "row", "log":
			name, text = cmp.Or(name, "steps"), cellsText(p)
		}
		for slices.ContainsFunc(items, func(other Item) bool { return other.Name == name }) {
			name += "'"
		}
		items = append(items, Item{name, drawnValue(text, old.Field(name))})
	}
	if items == nil {
		return nil
	}
	return composite(structKind, "", items, 0, old)
}

func drawnValue(text string, old *Value) *Value {
	if old != nil && old.text == text {
		return old
	}
	if n, err := strconv.ParseInt(text, 10, 64); err == nil {
		return scalar(numberKind, text, uint64(n), old)
	}
	if strings.Contains(text, ", ") && text[0] != '[' { // commas also separate the fields in a report
		text = "(" + text + ")"
	}
	return word(cmp.Or(text, None), old)
}

// cellsText returns a row or a log as text.
func cellsText(p Part) string {
	var texts []string
	for i, c := range p.Cells {
		switch {
		case p.Kind == "log" && c.Look == Faded && c.Text == "": // those entries are always the first
			texts = []string{fmt.Sprint("snapshot to ", p.Value-len(p.Cells)+1+i)}
		case p.Kind == "log":
			texts = append(texts, strings.TrimSuffix(fmt.Sprintf("%d@%s", p.Value-len(p.Cells)+1+i, c.Text), "@"))
		case c.Look == Solid:
			texts = append(texts, cmp.Or(c.Title, c.Text))
		case c.Look != Empty:
			texts = append(texts, cmp.Or(c.Title, c.Text+" ("+string(c.Look)+")"))
		}
	}
	return "[" + strings.Join(texts, ", ") + "]"
}
