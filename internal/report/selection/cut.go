package selection

import (
	"fmt"
	"regexp"
	"strings"

	"seedbed.example/internal/base/prose"
)

// A span is a range of bytes of a text.
type span struct{ from, to int }

// filler matches what only makes a value long: the consonants or digits of a workload, or the letter x that tests repeat.
var filler = regexp.MustCompile(`[b-df-hj-np-tv-xz]{48,}|[0-9]{80,}`)

// Cut returns about width bytes of a text, with "…" for each part that it leaves out. It keeps both ends, and what the
// violation is about. Of padding it gives only the length.
func (f *Focus) Cut(text string, width int) string {
	text = filler.ReplaceAllStringFunc(text, func(all string) string {
		const kept = 4 // which may end a name
		return fmt.Sprintf("%s…(%s more)", all[:kept], prose.Large(len(all)-kept))
	})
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
