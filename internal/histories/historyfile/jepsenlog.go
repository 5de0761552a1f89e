package historyfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strconv"
	"unicode"
	"unicode/utf8"

	"seedbed.example/internal/base/prose"
)

// jepsenLoggers are the loggers of operations in Jepsen's logs.
var jepsenLoggers = []string{"jepsen.util", "jepsen.print"}

// decodeJepsenLog reads Jepsen's console output, jepsen.log or history.txt. An event is a line
//
//	PROCESS TYPE FUNCTION VALUE ERROR
//
// separated by tabs or spaces, in which the error is optional. In a log, it follows a prefix that
// ends with the name of its logger. All other lines are ignored, and cause a doubt if they look like
// a damaged event.
func decodeJepsenLog(r io.Reader, model string) (*Recording, error) {
	d := &logDecoder{jepsenDecoder: newJepsenDecoder(JepsenLog, model)}
	lines, err := eachLine(r, d.line)
	if err != nil {
		return nil, err
	}
	if !d.logged && d.stray != nil {
		return nil, d.withoutEvents()
	}
	if d.skipped > 0 {
		d.rec.notef("ignored lines that seem to continue an error or an event of the nemesis: %d, from line %d on",
			d.skipped, d.firstSkipped)
	}
	if d.assigns {
		d.rec.notef("a log has no :seek-to-beginning?, so each :assign resets the positions of its client; " +
			"history.edn allows a stricter check")
	}
	return d.recording(JepsenLog, lines)
}

type logDecoder struct {
	*jepsenDecoder
	parser parser
	words  [3]value // process, type and function of the current event

	logged, bare bool  // whether there are events with a prefix, and without
	inError      bool  // the latest event has an error, which may go on for several lines
	stray        error // for the first line that history.txt could not have
	hasLoggers   bool  // whether a line is from one of Jepsen's loggers
	unread       error // for the first such line that has the type of an event, and is none

	skipped, firstSkipped int  // the number of lines that went on with an error, and the first of them
	assigns               bool // whether a client has an :assign
}

const wantEvent = "want PROCESS TYPE FUNCTION VALUE, as in 0 :invoke :write 1"

func (d *logDecoder) line(text []byte, line int, ended bool) error {
	if text = plainLine(text); len(text) == 0 {
		return nil
	}
	if isEvent(text, true) || d.bare && isDigit(text[0]) && isEvent(text, false) {
		if d.bare = true; d.logged {
			return errors.New("an event without the prefix that the earlier ones have: want a log, or history.txt")
		}
		return d.takeLine(text, line, ended, false)
	}
	message, old, found := cutLogger(text)
	switch {
	case found && isEvent(message, false) && !d.bare:
		d.logged = true
		d.doubtAnEventIn(text[:len(text)-len(message)], line) // it may have lost its line break
		return d.takeLine(message, line, ended, old)
	case found && isEvent(message, false):
		return errors.New("an event with a prefix that the earlier ones lack: want a log, or history.txt")
	case found && resemblesEvent(message), d.bare && resemblesEvent(text):
		return fmt.Errorf("%s: %s", prose.Excerpt(string(text)), wantEvent)
	case found && lacksOneWord(message), d.bare && lacksOneWord(text):
		d.doubtLine(text, line)
	case d.inError && d.bare:
		d.doubtAnEventIn(text, line)
		if d.skipped++; d.skipped == 1 {
			d.firstSkipped = line
		}
		return nil
	}
	if logger := otherLogger(text); logger != nil {
		d.rec.doubt("logger", line, "ignored an operation of the logger %s: want all of them from jepsen.util or "+
			"jepsen.print", prose.Excerpt(string(logger)))
		return nil
	}
	d.doubtAnEventIn(text, line)
	if !d.logged && isLogLine(text) {
		d.noteLogLine(text, line)
	}
	if d.stray == nil && !isLogLine(text) {
		d.stray = atLine(line, fmt.Errorf("%s: %s", prose.Excerpt(string(text)), wantEvent))
		if !utf8.Valid(text) {
			d.stray = atLine(line, errEncoding)
		}
	}
	return nil
}

// noteLogLine notes a line of a logger that is no event.
func (d *logDecoder) noteLogLine(text []byte, line int) {
	d.hasLoggers = true
	message, _, found := cutLogger(text)
	if !found {
		message = text
	}
	if d.unread == nil && bytes.Contains(message, []byte(":invoke")) {
		d.unread = atLine(line, fmt.Errorf("%s: %s, right after the name of the logger", prose.Excerpt(string(message)), wantEvent))
	}
}

// withoutEvents returns the error for a file that has a stray line, and no event with the prefix of a log. Every log has
// lines without a prefix, such as its command line, so those are to blame only in history.txt.
func (d *logDecoder) withoutEvents() error {
	switch {
	case d.bare || !d.hasLoggers || errors.Is(d.stray, errEncoding):
		return d.stray
	case d.unread != nil:
		return d.unread
	}
	return atLine(1, errors.New("the log has no operations: want lines of the logger jepsen.util or jepsen.print, as in "+
		"jepsen.util: 0 :invoke :write 1, or the history.edn beside it"))
}

// colors matches the codes with which a terminal colors text.
var colors = regexp.MustCompile("\x1b\\[[0-9;]*m")

// plainLine returns a line without colors and the spaces around it. Before its first string it replaces unusual
// spaces, such as those that a web page has put in to keep it from breaking.
func plainLine(text []byte) []byte {
	if bytes.IndexByte(text, '\x1b') >= 0 {
		text = colors.ReplaceAll(text, nil)
	}
	text = bytes.TrimSpace(text)
	before, _, _ := bytes.Cut(text, []byte(`"`))
	if !bytes.ContainsFunc(before, isUnusualSpace) {
		return text
	}
	return append(bytes.Join(bytes.FieldsFunc(before, isUnusualSpace), []byte(" ")), text[len(before):]...)
}

func isUnusualSpace(r rune) bool {
	return r == '\f' || r == '\v' || r >= utf8.RuneSelf && unicode.IsSpace(r)
}

// cutWord returns the first word of a text, and the rest from the next word on.
func cutWord(text []byte) (word, rest []byte) {
	end := 0
	for end < len(text) && text[end] != ' ' && text[end] != '\t' {
		end++
	}
	next := end
	for next < len(text) && (text[next] == ' ' || text[next] == '\t') {
		next++
	}
	return text[:end], text[next:]
}

func isType(word []byte) bool {
	return len(word) > 0 && word[0] == ':' && kindNamed(word[1:]) != noEvent
}

// isEvent reports whether a text is meant to be an event. A whole line must be closer to one than
// the message of a logger of operations, because logs also have Jepsen's pretty-printed results.
func isEvent(text []byte, wholeLine bool) bool {
	process, rest := cutWord(text)
	typ, _ := cutWord(rest)
	if wholeLine {
		return isType(typ) && (isPlainInteger(process) || string(process) == ":nemesis" || text[len(process)] == '\t')
	}
	return isType(typ) || isPlainInteger(process) && (len(typ) == 0 || typ[0] == ':')
}

// resemblesEvent reports whether a text begins with an integer and the name of a type, however that is written.
func resemblesEvent(text []byte) bool {
	process, rest := cutWord(text)
	typ, _ := cutWord(rest)
	return isPlainInteger(process) && kindNamed([]byte(letters(string(typ)))) != noEvent
}

// cutLogger returns the message of a line from a logger of operations, and whether the line has
// the old form LEVEL LOGGER - MESSAGE.
func cutLogger(text []byte) (message []byte, old, found bool) {
	first := len(text)
	for _, logger := range jepsenLoggers {
		if i := bytes.Index(text[:first], []byte(logger)); i >= 0 {
			first, found = i, true
		}
	}
	_, message = cutWord(text[first:])
	if dash, rest := cutWord(message); string(dash) == "-" {
		_, afterLevel := cutWord(text)
		return rest, len(afterLevel) == len(text)-first, found
	}
	return message, false, found
}

// otherLogger returns the logger of a line whose message is the event of a client, or nil.
func otherLogger(text []byte) []byte {
	var logger []byte
	for len(text) > 0 {
		word, rest := cutWord(text)
		typ, after := cutWord(rest)
		if isPlainInteger(word) && isType(typ) && bytes.HasPrefix(after, []byte(":")) && logger != nil {
			return bytes.TrimSuffix(logger, []byte(":"))
		}
		if string(word) != "-" {
			if logger = word; !bytes.Contains(word, []byte(".")) {
				logger = nil
			}
		}
		text = rest
	}
	return nil
}

// isLogLine reports whether a line is from one of Jepsen's or Maelstrom's loggers.
func isLogLine(text []byte) bool {
	for range 10 { // words of the prefix
		var word []byte
		word, text = cutWord(text)
		if bytes.HasPrefix(word, []byte("jepsen.")) || bytes.HasPrefix(word, []byte("maelstrom.")) {
			return true
		}
	}
	return false
}

// takeLine adds an event. In old logs, a :cas that fails without an error has found another value,
// which is an answer.
func (d *logDecoder) takeLine(text []byte, line int, ended, old bool) error {
	rest := text
	for i := range d.words {
		var word []byte
		word, rest = cutWord(rest)
		if d.words[i] = (value{kind: symbolValue, text: word}); isPlainInteger(word) {
			d.words[i].kind = numberValue
		} else if bytes.HasPrefix(word, []byte(":")) {
			d.words[i].kind = keywordValue
		} else if string(word) == "nil" {
			d.words[i] = value{}
		} else if n, err := strconv.Atoi(string(word)); err == nil { // such as 01
			d.words[i] = value{kind: numberValue, text: strconv.AppendInt(nil, int64(n), 10)}
		}
	}
	d.event = newJepsenEvent()
	e := &d.event
	e.process, e.typ, e.f = &d.words[0], &d.words[1], &d.words[2]
	d.inError = true
	if e.process.kind != numberValue && !e.process.isNil() { // its value may be any object of Java
		d.doubtAnEventIn(rest, line)
		return d.take(e, line)
	}
	if len(rest) == 0 {
		return fmt.Errorf("%s: %s", prose.Excerpt(string(text)), wantEvent)
	}
	kind := kindNamed(e.typ.name())
	d.parser.line = line
	tail := rest
	v, rest, err := d.parser.parseText(tail)
	if err != nil && kind != failEvent && kind != infoEvent {
		return fmt.Errorf("the value is not EDN: %w", err)
	} else if err == nil {
		e.value, d.inError = v, len(rest) > 0
	}
	if len(rest) > 0 && rest[0] != '\t' && (kind == invokeEvent || kind == okEvent) {
		return fmt.Errorf("unexpected %s after the value: %s", prose.Excerpt(string(bytes.TrimSpace(rest))), wantEvent)
	}
	if d.inError {
		d.doubtAnEventIn(tail, line) // the next line may have become a part of the error
	}
	if err != nil && (bytes.HasPrefix(tail, []byte("[[:poll")) || bytes.HasPrefix(tail, []byte("[[:send"))) {
		d.rec.doubt(ignoredRead, line, "ignored the value of this %v, which is not EDN: %v", e.typ, err)
	}
	if !ended && !d.inError && v.kind == numberValue {
		d.rec.notef("line %d ends with a number and no newline: if the file was cut off, the number may be too", line)
	}
	if string(e.f.name()) == "assign" {
		e.rewinds, d.assigns = true, true
	}
	e.refused = old && kind == failEvent && string(e.f.name()) == "cas" && !d.inError && v.kind == sequenceValue
	return d.take(e, line)
}
