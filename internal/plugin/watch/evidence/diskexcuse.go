package evidence

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/faultkind"
)

// A DiskExcuse is a failure of a program that faults of a disk have excused. It may be a bug all the same, which only
// someone who reads its text can tell.
type DiskExcuse struct {
	What    string   `json:"what"` // such as "a panic"
	Text    string   `json:"text"` // one short line without secrets
	Server  string   `json:"server"`
	Without []string `json:"without"` // the kinds of fault that excuse it, sorted
}

// NewDiskExcuse returns the excuse for a failure with any text.
func NewDiskExcuse(what, server, text string, without []string) DiskExcuse {
	const longest = 240
	// Shorten removes secrets, which must come before any cut.
	runes := []rune(strings.Join(strings.Fields(prose.Shorten(text)), " "))
	if len(runes) > longest { // an error ends with its cause
		runes = slices.Concat(runes[:longest/2], []rune("..."), runes[len(runes)-longest/2:])
	}
	return DiskExcuse{What: what, Text: string(runes), Server: server, Without: union(without, nil)}
}

func (x DiskExcuse) String() string {
	var kinds []string
	for _, kind := range faultkind.Abbreviate(x.Without) {
		kinds = append(kinds, strconv.Quote(kind))
	}
	return fmt.Sprintf("whether %s of %s is a bug, since faults of a disk excuse it: %s. It counts with Without: []string{%s}",
		x.What, x.Server, x.Text, strings.Join(kinds, ", "))
}

// NamesDiskError reports whether a text has the words of an error that a simulated disk returns.
func NamesDiskError(text string) bool {
	text = strings.ToLower(text) // the C library begins with a capital
	return strings.Contains(text, "input/output error") || strings.Contains(text, "no space left on device")
}

// rank returns a key that is the same for failures that differ only in their servers, and in words with digits such as
// indexes, addresses and times. Those that name an error of the disk come last, since they are the least likely to be bugs.
func (x DiskExcuse) rank() string {
	words := strings.FieldsFunc(x.Text, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	words = slices.DeleteFunc(words, func(word string) bool { return strings.ContainsFunc(word, unicode.IsDigit) })
	return fmt.Sprintln(NamesDiskError(x.Text), x.What, words)
}

// listedExcuses is how many are listed. Evidence keeps one more, which shows that there are others.
const listedExcuses = 10

// AddDiskExcuse keeps one example of each of the failures with the lowest ranks, so the order of calls does not matter. It
// changes no memory that a copy of e shares.
func (e *Evidence) AddDiskExcuse(x DiskExcuse) {
	all := slices.Clone(e.DiskExcuses)
	at, known := slices.BinarySearchFunc(all, x.rank(), func(other DiskExcuse, rank string) int {
		return cmp.Compare(other.rank(), rank)
	})
	if !known {
		all = slices.Insert(all, at, x)
	}
	without := union(all[at].Without, x.Without)
	if cmp.Or(cmp.Compare(x.Text, all[at].Text), cmp.Compare(x.Server, all[at].Server)) < 0 {
		all[at] = x
	}
	all[at].Without = without
	e.DiskExcuses = all[:min(len(all), listedExcuses+1)]
}

// ExcusedByDisks returns a line for each failure that faults of a disk have excused, to follow the words "not tested".
func (e *Evidence) ExcusedByDisks() (lines []string) {
	for i, x := range e.DiskExcuses {
		if i == listedExcuses {
			return append(lines, "further failures that faults of a disk excuse. A run of fewer seeds lists others")
		}
		lines = append(lines, x.String())
	}
	return lines
}
