package selection

import (
	"strings"
)

// A span is a range of bytes of a text.
type span struct{ from, to int }

// Cut returns about width bytes of a text, with "…" for each part that it leaves out. It keeps both ends, and what the
// violation is about.
func (f *Focus) Cut(text string, width int) string {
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
	places := append(f.places(text), span{0, 0}, span{len(text), len(text)})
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
