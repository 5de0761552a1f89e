package explain

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
)

// The text of a line begins in the column after margin. Lists of fields are wrapped after listWidth characters.
const (
	margin     = "                  "
	indent     = "  "
	listWidth  = 120
	terseWidth = 180
)

// String returns the explanation as text, with "!!" before the lines about the violation.
func (e *Explanation) String() string { return e.text(e.Lines) }

// Story is like String without the line of the violation, for a report that begins with the Headline.
func (e *Explanation) Story() string {
	if e.Headline == "" {
		return e.String()
	}
	return e.text(e.Lines[:len(e.Lines)-1])
}

func (e *Explanation) text(lines []Line) string {
	var b strings.Builder
	writeStates(&b, "At the start:", e.First)
	if e.Legend != "" {
		fmt.Fprintln(&b, e.Legend)
	}
	for i := range lines {
		e.writeLine(&b, &lines[i], "")
	}
	omission := e.Omission()
	if omission != "" {
		fmt.Fprintln(&b, omission)
	}
	writeStates(&b, "At the end:", e.Last)
	for _, text := range e.Conclusions() {
		fmt.Fprintln(&b, text)
	}
	return Fold(b.String())
}

func (e *Explanation) writeLine(b *strings.Builder, l *Line, nesting string) {
	number, sign, text := "", "", l.Text
	if l.Step > 0 {
		number = strconv.Itoa(l.Step)
	}
	if l.Violation {
		sign = "!!"
	}
	if l.Mark != "" {
		first, _, _ := strings.Cut(text, "\n")
		text = first + " [" + l.Mark + "]" + text[len(first):]
	}
	below := margin + nesting + indent
	text = strings.ReplaceAll(text, "\n", "\n"+below)
	fmt.Fprintf(b, "%3s %10v %2s %s%s\n", number, l.At.Round(time.Microsecond), sign, nesting, text)
	for _, printed := range l.Printed {
		fmt.Fprintln(b, below+printedSign+printed)
	}
	switch {
	case len(l.Changes) == 0:
	case e.terse:
		fmt.Fprintln(b, below+wrappedAfter(terseWidth, bySiblings(l.Changes), below))
	default:
		fmt.Fprintln(b, below+wrapped(l.Changes, below))
	}
	for i := range l.Nested {
		e.writeLine(b, &l.Nested[i], nesting+indent)
	}
}

func writeStates(b *strings.Builder, heading string, states []State) {
	if len(states) > 0 {
		fmt.Fprintln(b, heading)
	}
	const below = indent + indent + indent
	for _, s := range states {
		rows := s.Notes
		if len(s.Fields) > 0 {
			rows = append([]string{wrapped(s.Fields, below)}, rows...)
		}
		fmt.Fprintf(b, "%s%s: %s\n", indent, s.Nodes, strings.Join(rows, "\n"+below))
	}
}

// wrapped joins items with commas. Each row but the first begins with a prefix.
func wrapped[T fmt.Stringer](items []T, prefix string) string {
	return wrappedAfter(listWidth, items, prefix)
}

func wrappedAfter[T fmt.Stringer](limit int, items []T, prefix string) string {
	var b strings.Builder
	width := 0
	for i, item := range items {
		text := item.String()
		length := utf8.RuneCountInString(text)
		switch {
		case i == 0:
		case width+length > limit:
			b.WriteString(",\n" + prefix)
			width = 0
		default:
			b.WriteString(", ")
		}
		b.WriteString(text)
		width += length + len(", ")
	}
	return b.String()
}

func (c Change) String() string {
	switch {
	case c.Old == "":
		return c.Path + " = " + c.New
	case c.New == "":
		return c.Path + " " + c.Old + " → removed"
	}
	return c.Path + " " + c.Old + " → " + c.New
}

// siblings are changes of the fields of one struct.
type siblings []Change

// bySiblings joins the changes that follow each other in one struct.
func bySiblings(changes []Change) (all []siblings) {
	const most = 6 // so that they fit on a row
	for len(changes) > 0 {
		parent := parentOf(changes[0].Path)
		group := prefixWhere(changes[:min(len(changes), most)], func(c Change) bool { return parentOf(c.Path) == parent })
		if parent == "" {
			group = changes[:1]
		}
		all, changes = append(all, group), changes[len(group):]
	}
	return all
}

// parentOf returns the path of the struct that has a field, or "". The field may have indexes.
func parentOf(path string) string {
	parts := sketch.PartsOf(path)
	return strings.Join(parts[:len(parts)-1], ".")
}

// String names the struct once: "peers[b]{next 1 → 2, match 0 → 1}".
func (s siblings) String() string {
	if len(s) == 1 {
		return s[0].String()
	}
	parent := parentOf(s[0].Path)
	var texts []string
	for _, c := range s {
		texts = append(texts, c.String()[len(parent+"."):])
	}
	return parent + "{" + strings.Join(texts, ", ") + "}"
}

func (f Field) String() string {
	if f.Step == 0 {
		return f.Name + " " + f.Value
	}
	return fmt.Sprintf("%s %s (step %d)", f.Name, f.Value, f.Step)
}

// Omission says what the lines leave out, or returns "".
func (e *Explanation) Omission() string {
	parts := slices.Clone(e.LeftOut)
	if e.Omitted > 0 {
		parts = append(parts, prose.Count(e.Omitted, "fault"))
	}
	if e.Cut > 0 {
		parts = append(parts, prose.Count(e.Cut, "line")+" for which there is no room")
	}
	if len(parts) == 0 {
		return ""
	}
	return "(Not shown: " + strings.Join(parts, "; ") + ".)"
}

// moment rounds a time as reports print it.
func moment(at time.Duration) time.Duration { return at.Round(time.Microsecond) }
