package explain

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"seedbed.example/sim"
)

// maxSubject is how many lines there are about the subject of a violation.
const maxSubject = 16

// subjectLines returns the lines about the subject of the violation, if it has one,
// such as a transaction or a saga: clients that request it, notes that mention it,
// and lost messages that contain it.
func (x *explainer) subjectLines() []line {
	if x.violation == nil || x.violation.About == "" {
		return nil
	}
	var lines []line
	seen, times := make(map[string]bool), make(map[string]int)
	for i := range x.events {
		e := &x.events[i]
		text := ""
		switch {
		case e.At > x.to || isSQL(e):
		case (e.Kind == sim.NoteEvent || e.Kind == sim.RoleEvent) && mentions(e.Detail, x.violation.About):
			text = fmt.Sprintf("%s: %s", x.name(e.Node), e.Detail)
		case e.Kind == sim.InvokeEvent && mentions(e.Name, x.violation.About):
			text = fmt.Sprintf("%s invokes: %s", x.name(e.Node), e.Name)
		case e.Kind == sim.DropEvent && e.At == x.event(e.Cause).At && mentions(x.event(e.Cause).Detail, x.violation.About):
			if lost := x.loss(e); !seen[lost] {
				text, seen[lost] = lost, true
			}
		}
		if text != "" {
			lines = x.mergeRepeated(append(lines, line{Line{At: e.At, Text: text}, e.ID}), times)
		}
	}
	return lines
}

// mergeRepeated keeps the first and the last of equal lines, and adds to the last
// how many there were.
func (x *explainer) mergeRepeated(lines []line, times map[string]int) []line {
	end := &lines[len(lines)-1]
	text := end.Text
	if times[text]++; times[text] < 2 {
		return lines
	}
	counted := func(n int) string { return fmt.Sprintf("%s (%d times so far)", text, n) }
	end.Text = counted(times[text])
	return slices.DeleteFunc(lines, func(l line) bool {
		between := l.Text == counted(times[text]-1)
		x.explained[l.event] = x.explained[l.event] || between
		return between
	})
}

// addSubject adds the latest lines about the subject that no other line covers.
func (x *explainer) addSubject() {
	rest := slices.DeleteFunc(slices.Clone(x.subject), func(l line) bool { return x.explained[l.event] })
	x.addLatest(rest, maxSubject)
	for _, l := range rest {
		x.explained[l.event] = true
	}
}

// mentions reports whether a text contains a name as a whole word.
func mentions(text, name string) bool {
	part := func(r rune) bool {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '.' || r == '-' || r == '_'
	}
	for _, word := range strings.FieldsFunc(text, func(r rune) bool { return !part(r) }) {
		if strings.TrimRight(word, ".") == name {
			return true
		}
	}
	return false
}
