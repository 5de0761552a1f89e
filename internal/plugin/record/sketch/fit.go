package sketch

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"seedbed.example/internal/base/sorted"
)

// The size of a card in the picture of a cluster.
const (
	MaxLines = 5  // below the role
	Width    = 28 // characters of the name and the value of a field together
)

// None is the value of a field for something that is absent. The line stays, so that the card keeps its size.
const None = "none"

// Short is [Sketch.Field] for a value that can be of any length. It cuts off the end that does not fit.
func (s *Sketch) Short(name, format string, args ...any) {
	s.Field(name, "%s", cut(fmt.Sprintf(format, args...), room(name)))
}

// List adds a field with as many items as fit, and the number of the others: "x, y, 3 more".
func (s *Sketch) List(name string, items []string) { s.Field(name, "%s", join(items, room(name))) }

// Values adds a field with the first keys of a store and their values.
func (s *Sketch) Values(name string, values map[string]string) {
	// A single value has the whole line. Several are cut more, to leave room for the next.
	most := room(name) - len(`x = ""`)
	if len(values) > 1 {
		most = 7
	}
	var items []string
	for _, key := range sorted.Keys(values) {
		items = append(items, key+" = "+Quote(values[key], most))
	}
	s.List(name, items)
}

// Quote returns a value in quotes. Of one with more than most characters it keeps the end, where appends change it.
func Quote(value string, most int) string {
	characters := []rune(value)
	if len(characters) > most {
		value = "…" + string(characters[len(characters)-most+1:])
	}
	return strconv.Quote(value)
}

// And joins items for a sentence: "a, b and c". Without items it returns [None].
func And(items []string) string {
	last := len(items) - 1
	switch last {
	case -1:
		return None
	case 0:
		return items[0]
	}
	return strings.Join(items[:last], ", ") + " and " + items[last]
}

// room returns how many characters the value of a field may have.
func room(name string) int { return max(1, Width-utf8.RuneCountInString(name)) }

// join joins the first items, so that the text has at most room characters.
func join(items []string, room int) string {
	if len(items) == 0 {
		return None
	}
	for shown := min(len(items), room); shown > 0; shown-- {
		text := strings.Join(items[:shown], ", ")
		if shown < len(items) {
			text += fmt.Sprintf(", %d more", len(items)-shown)
		}
		if utf8.RuneCountInString(text) <= room {
			return text
		}
	}
	return cut(strings.Join(items, ", "), room)
}

func cut(text string, room int) string {
	characters := []rune(text)
	if len(characters) <= room {
		return text
	}
	return string(characters[:room-1]) + "…"
}
