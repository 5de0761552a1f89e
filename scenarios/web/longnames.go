package web

import (
	"fmt"
	"regexp"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/prose"
	"seedbed.example/scenarios"
)

// In a run with [faults.LongValues], names are padded. If the service limits their length, each operation creates
// several things with shorter names, so that as much is written.

// paddingLetters can't spell "item", so no name becomes a part of another.
const paddingLetters = "bcdfghjklnpqrsvwxz"

// learnNameLimit halves the length of names until the service accepts one. No fault has begun yet, so an error is a refusal.
func (s *session) learnNameLimit() {
	w := friend.Of(s.world)
	driver := w.Surroundings().Driver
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
		w.Omit("the longest names, since the service answers them with an error")
	}
}

// name returns the name of a new thing.
func (l *workload) name(c *scenarios.Client, prefix string) string {
	return prose.Pad(prefix+"item", friend.Of(c).ValueLength()>>l.halvings, paddingLetters)
}

// thingsPerOperation returns how many things a client now creates at a time.
func (l *workload) thingsPerOperation(c *scenarios.Client) int {
	if l.halvings == 0 || friend.Of(c).ValueLength() == 0 {
		return 1
	}
	const mostDoublings = 3
	things := 1 << min(l.halvings, mostDoublings)
	// A list may show only its first page. The control must overflow that if the run does, in which deletions can fail.
	if friend.Of(c).IsControl() {
		return 2 * things
	}
	return things
}

var paddedName = regexp.MustCompile(`item[` + paddingLetters + `]{8,}`)

// abbreviate leaves out the padding of the names in a text.
func abbreviate(text string) string { return paddedName.ReplaceAllLiteralString(text, "item...") }
