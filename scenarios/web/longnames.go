package web

import (
	"fmt"
	"regexp"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/run/surroundings"
)

// In a run with [faults.LongValues], names are padded. If the service limits their length, each operation creates
// several things with shorter names, so that as much is written.

// paddingLetters can't spell "item", so no name becomes a part of another.
const paddingLetters = "bcdfghjklnpqrsvwxz"

// learnNameLimit halves the length of names until the service accepts one. No fault has begun yet, so an error is a refusal.
func (s *session) learnNameLimit() {
	w := s.world
	driver := surroundings.Of(w.World).Driver
	if driver == nil {
		return
	}
	length := driver.LongestValue()
	t := Thing{Host: s.firstHost()}
	for ; ; s.halvings++ {
		short := fmt.Sprint("long", s.halvings, "item")
		t.Name = prose.Pad(short, length>>s.halvings, paddingLetters)
		if t.Name == short {
			return
		}
		if s.create(t).created {
			return
		}
		w.Examined.Omit("the longest names, since the service answers them with an error")
	}
}

// name returns the name of a new thing.
func (l *workload) name(c *runner.Client, prefix string) string {
	return prose.Pad(prefix+"item", c.ValueLength()>>l.halvings, paddingLetters)
}

// thingsPerOperation returns how many things a client now creates at a time.
func (l *workload) thingsPerOperation(c *runner.Client) int {
	if c.ValueLength() == 0 || l.usual.limitsList {
		return 1
	}
	const mostDoublings = 3
	return 1 << min(l.halvings, mostDoublings)
}

// mayOverflowList reports whether the clients create more things than usual, of which a list may show only the first page.
func (l *workload) mayOverflowList() bool {
	return l.halvings > 0 && l.List != nil && !l.usual.limitsList
}

func (r *record) isLong() bool { return r.label() != r.Name }

// noteCut says in a sighting that an answer lacks a thing because it has only the beginning of its long name. Reports leave
// out the padding, so the two would look alike.
func (r *record) noteCut(seen *sighting, answer string) {
	const letters = 8 // the shortest padding
	start := strings.Index(answer, r.label())
	if !r.isLong() || start < 0 || strings.Contains(answer, r.Name[len(r.Name)-letters:]) {
		return
	}
	kept := alphanumeric.FindString(answer[start:])
	if strings.HasPrefix(r.Name, kept) {
		seen.cutShort = true
		seen.text += fmt.Sprintf(": it has only %d of the %d bytes of the name", len(kept), len(r.Name))
	}
}

var paddedName = regexp.MustCompile(`item[` + paddingLetters + `]{8,}`)

// abbreviate leaves out the padding of the names in a text.
func abbreviate(text string) string { return paddedName.ReplaceAllLiteralString(text, "item...") }
