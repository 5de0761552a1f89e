package historyfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"

	"seedbed.example/internal/base/prose"
	"seedbed.example/sim/history"
)

// DetectionLength is the number of bytes that [Detect] needs.
const DetectionLength = 4096

// Detect returns the format of a file that starts with prefix, which should
// have [DetectionLength] bytes if the file is that long. More help if other output precedes a log.
func Detect(prefix []byte) (Format, error) {
	text := bytes.TrimLeft(prefix, " \t\r\n,")
	switch {
	case len(text) == 0:
		return "", &LineError{1, errors.New("the file is empty")}
	case bytes.HasPrefix(text, []byte("JEPSEN\x00")):
		return "", &LineError{1, errors.New("it is Jepsen's binary test.jepsen: want the history.edn beside it")}
	case bytes.HasPrefix(text, []byte("```")):
		return "", &LineError{1, errors.New("the file begins with a code fence of Markdown: remove the lines with ```")}
	case traceText.Match(text):
		return "", &LineError{1, errTrace}
	case firstKey(prefix, true) == '"':
		return detectJSON(prefix)
	case firstKey(prefix, false) == ':':
		return detectEDN(prefix), nil
	}
	for line := range bytes.Lines(text) {
		if line = plainLine(line); isEvent(line, true) || isLogLine(line) {
			return JepsenLog, nil
		}
	}
	switch c := firstKey(prefix, true); {
	case c == '\'' || c == '}' || c > '~' || 'a' <= c && c <= 'z': // the decoder says what is wrong with it
		return JSONLines, nil
	case bytes.ContainsAny(text[:1], "{[(#;"):
		return JepsenEDN, nil
	}
	first, _, _ := bytes.Cut(text, []byte("\n"))
	line := 1 + bytes.Count(prefix[:len(prefix)-len(text)], []byte("\n"))
	return "", &LineError{line, fmt.Errorf("%s: unknown format: want one of %v", prose.Excerpt(string(first)), Formats())}
}

// traceText matches the beginning of the trace of a run as text or CSV.
var traceText = regexp.MustCompile(`^(0s +[0-9]+ +boot |id,cause,seconds,)`)

var errTrace = errors.New("the file is a trace, not a history: to get the history of a run, " +
	"end the name after --trace with .edn")

// prefixParser returns a parser of the beginning of a file.
func prefixParser(prefix []byte, json bool) *parser {
	p := newParser(nil, json)
	p.window, p.end = prefix, io.EOF
	return p
}

// firstKey returns the first byte in the first map or object, which tells EDN from JSON, or 0.
func firstKey(prefix []byte, json bool) byte {
	p := prefixParser(prefix, json)
	c, _ := p.peek()
	if c == '[' || c == '(' {
		p.at++
		c, _ = p.peek()
	}
	if c == '#' {
		p.word(&ednLetters, 1)
		c, _ = p.peek()
	}
	if c != '{' {
		return 0
	}
	p.at++
	c, _ = p.peek()
	return c
}

// errEnough ends the parsing of a prefix.
var errEnough = errors.New("enough")

// eachMap calls decides for the maps in a prefix until it returns true. Of a map that is cut off, it
// gets the beginning.
func eachMap(prefix []byte, json bool, decides func(*value) bool) {
	p := prefixParser(prefix, json)
	err := p.each(func(v *value, _ int) error {
		if decides(v) {
			return errEnough
		}
		return nil
	})
	if err != nil && !errors.Is(err, errEnough) {
		decides(&value{kind: mapValue, items: p.stack[:len(p.stack)&^1]})
	}
}

func detectJSON(prefix []byte) (format Format, err error) {
	format = JSONLines
	eachMap(prefix, true, func(v *value) bool {
		has := func(name string) bool { return v.field(name) != absent }
		if !has(versionField) && !has("client") && !has("event") &&
			(has("process") || kindNamed(v.field("type").name()) != noEvent) {
			format = JepsenJSON
		}
		err = atLine(1, otherKindOfJSON(v))
		return true
	})
	if err != nil {
		return "", err
	}
	return format, nil
}

// detectEDN tells Porcupine's logs from Jepsen's by the first event that is not of the nemesis.
func detectEDN(prefix []byte) Format {
	format := JepsenEDN
	eachMap(prefix, false, func(v *value) bool {
		f, ofJepsen := jepsenFunctions[string(v.field("f").name())]
		if (!ofJepsen || f == history.Append) && v.field("key") != absent {
			format = PorcupineKV
		}
		return string(v.field("process").name()) != "nemesis"
	})
	return format
}

// otherKindOfJSON returns an error if the first object of a file shows that it is no history.
func otherKindOfJSON(v *value) error {
	has := func(name string) bool { return v.field(name) != absent }
	switch {
	case has(versionField) || has("client") || has("process"):
		return nil
	case has("seedbed-trace"), has("kind") && has("id") && has("at"), has("traceEvents"), has("resourceSpans"):
		return errTrace
	case has("seedbed-repro"):
		return errors.New("the file is a repro file, not a history: give it to seedbed replay")
	case has("seedbed-plan") || has("fault"):
		return errors.New("the file is a fault plan, not a history: give it to seedbed run after --faults")
	case has("logger_name"):
		return errors.New("the file is a log in JSON: want the history.edn or history.txt beside it")
	}
	return nil
}
