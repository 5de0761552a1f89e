package selection

import (
	"regexp"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// A Focus is what a violation is about.
type Focus struct {
	Subject  string          // such as a key; "" if it names none
	Values   []string        // other names and values in its message
	Evidence map[uint64]bool // the operations that prove it, by history.Operation.Invoked
	Asserter sim.NodeID      // whose panic or assertion it is, or 0
	Calm     time.Duration   // when the faults have ended, or 0
	Stalled  bool            // clients wait in vain since then
	Load     bool            // it is about how many requests succeed, and no single one matters

	LastRequest *steps.Task // of the asserter, if that is a client; or nil
}

// Mentions reports whether a text has the subject or one of the values.
func (f *Focus) Mentions(text string) bool { return len(f.places(text)) > 0 }

// places returns where a text has the subject and each value first, the subject's place first.
func (f *Focus) places(text string) (found []span) {
	for _, word := range append([]string{f.Subject}, f.Values...) {
		at := indexOfWord(text, word)
		if at >= 0 {
			found = append(found, span{at, at + len(word)})
		}
	}
	return found
}

// padding matches the consonants with which a workload makes a name long. Its violations have the name without them.
var padding = regexp.MustCompile(`^[b-df-hj-np-tv-xz]{8}`)

// indexOfWord returns where a text has a word that is no part of a longer one, or -1.
func indexOfWord(text, word string) int {
	inWord := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	for from := 0; word != ""; from++ {
		at := strings.Index(text[from:], word)
		if at < 0 {
			break
		}
		from += at
		before, _ := utf8.DecodeLastRuneInString(text[:from])
		after, _ := utf8.DecodeRuneInString(text[from+len(word):])
		escaped := from >= 2 && text[from-2] == '\\' // as in a quoted list of lines
		if (!inWord(before) || escaped) && (!inWord(after) || padding.MatchString(text[from+len(word):])) {
			return from
		}
	}
	return -1
}

// gist returns a text without its numbers, times and hexadecimal IDs, so that it can be found in another run.
func gist(text string) string {
	var b strings.Builder
	separates := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '-' }
	for word := range strings.FieldsFuncSeq(text, separates) {
		if !strings.ContainsAny(word, "0123456789") {
			b.WriteString(word)
			b.WriteByte(' ')
		}
	}
	return b.String()
}

// errorWords also has the texts of Go's common errors, which a server often logs without a level.
var errorWords = regexp.MustCompile(`(?i)\b(err(or)?|fatal|fail(s|ed|ure)?|corrupt(ed|ion)?|cannot|unable|invalid|` +
	`deadline exceeded|i/o timeout|connection (refused|reset)|broken pipe|unexpected EOF|no space left)\b`)

// looksLikeError reports whether a line of output does.
func looksLikeError(line string) bool { return errorWords.MatchString(line) }
