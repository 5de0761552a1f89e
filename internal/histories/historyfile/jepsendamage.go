package historyfile

import (
	"bytes"
	"slices"

	"seedbed.example/internal/base/prose"
)

// A log has many lines that are no events, so the reader can't refuse what it does not understand. But an event that
// it passed over might be the wrong answer. The functions in this file tell a damaged event from other text.

// doubtLine notes that a text which may be an event was not read.
func (d *logDecoder) doubtLine(text []byte, line int) {
	d.rec.doubt("damaged", line, "ignored %s, which looks like an operation: %s, on a line of its own; in a log, "+
		"after the logger jepsen.util or jepsen.print", prose.Excerpt(string(text)), wantEvent)
}

// doubtAnEventIn calls doubtLine if a text that is ignored has something like an event anywhere.
func (d *logDecoder) doubtAnEventIn(text []byte, line int) {
	if !hasKeyword(text) { // as in the prefix of nearly every line
		return
	}
	var words [3][]byte
	var starts [3]int
	for at := 0; at < len(text); {
		word, rest := cutBeforeKeyword(text[at:])
		words = [3][]byte{words[1], words[2], word}
		starts = [3]int{starts[1], starts[2], at}
		if areOfAnEvent(words[0], words[1], words[2]) {
			d.doubtLine(text[starts[0]:], line)
			return
		}
		at = len(text) - len(rest)
	}
}

// hasKeyword reports whether a letter follows a colon somewhere.
func hasKeyword(text []byte) bool {
	for {
		_, rest, found := bytes.Cut(text, []byte(":"))
		if !found || len(rest) == 0 {
			return false
		}
		if 'a' <= rest[0] && rest[0] <= 'z' {
			return true
		}
		text = rest
	}
}

// cutBeforeKeyword is [cutWord] for a text that may have lost the space before a colon. It looks no further than the
// end of the word, since a line may have a million colons.
func cutBeforeKeyword(text []byte) (word, rest []byte) {
	end := 1 + bytes.IndexAny(text[1:], ": \t")
	if end == 0 {
		return text, nil
	}
	return text[:end], bytes.TrimLeft(text[end:], " \t")
}

// areOfAnEvent reports whether three words are the process, the type and the function of an event, of which one may
// be damaged. The maps in Jepsen's results, such as {:process 1, :type :ok, :f :read}, have no such words.
func areOfAnEvent(process, typ, f []byte) bool {
	ofClient := endsWithNumber(process)
	switch {
	case isType(typ) && isFunction(f):
		return !bytes.Contains(process, []byte("nemesis")) && !bytes.HasSuffix(process, []byte(":type")) &&
			!bytes.HasSuffix(process, []byte("[")) // an error about the vector [:ok :read]
	case ofClient && isType(typ):
		_, known := jepsenFunctions[letters(string(f))]
		return known || f[0] == ':'
	default:
		return ofClient && isFunction(f) && resemblesType(typ)
	}
}

// endsWithNumber reports whether a word is a process, perhaps joined to the end of the line's prefix. The names and
// addresses of nodes are not.
func endsWithNumber(word []byte) bool {
	before := bytes.TrimRight(word, "0123456789")
	if len(before) == len(word) {
		return false
	}
	isNode := len(bytes.TrimPrefix(before, []byte(":"))) == 1 && before[len(before)-1] == 'n'
	return !isNode && !bytes.HasSuffix(before, []byte("."))
}

// isFunction reports whether a word is the keyword of a function. Its value may follow without a space.
func isFunction(word []byte) bool {
	name, isKeyword := bytes.CutPrefix(word, []byte(":"))
	end := bytes.IndexAny(name, "0123456789[{#\"")
	if end >= 0 {
		name = name[:end]
	}
	_, known := jepsenFunctions[string(name)]
	return isKeyword && known
}

func resemblesType(word []byte) bool {
	// The name ok is too short for resembles.
	lower := bytes.ToLower(word)
	isShortKeyword := len(word) <= len(":okay") && bytes.HasPrefix(word, []byte(":"))
	if isShortKeyword && bytes.ContainsAny(lower, "ok") || len(word) <= len("_:ok") && bytes.HasSuffix(lower, []byte("ok")) {
		return true
	}
	return slices.ContainsFunc([]string{"invoke", "fail", "info"}, func(name string) bool { return resembles(word, name) })
}

// lacksOneWord reports whether a text in the place of an event is one, except that its process is missing, or its type
// is unlike any.
func lacksOneWord(text []byte) bool {
	first, rest := cutWord(text)
	second, rest := cutWord(rest)
	third, _ := cutWord(rest)
	return isType(first) && isFunction(second) || isPlainInteger(first) && isFunction(third)
}
