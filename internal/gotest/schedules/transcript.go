package schedules

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// A transcript reads the output of a test binary with -test.v=test2json, in which a mark precedes
// the lines of package testing.
type transcript struct {
	tests   []*entry          // in the order in which they began
	latest  map[string]*entry // by name
	current *entry            // that is printing; nil for none
	rest    strings.Builder   // what was printed outside of tests
	ended   bool              // the binary has printed its verdict
	partial []byte            // of a line
	whole   bool              // the output of tests that pass is kept

	artifacts []Artifact

	running func(name string, is bool) // called when a test begins, pauses, continues or ends, if not nil
}

// An entry is one run of a test, a subtest, an example or a fuzz target.
type entry struct {
	name    string
	verdict string // PASS, FAIL or SKIP; "" if it has not ended
	line    string // with the verdict
	output  strings.Builder
	marked  strings.Builder // the same with its marks, if the transcript is whole

	attributes []string
	parallel   bool
}

// Since Go 1.27, errors have marks too, and what a test logs has an escape before each of these characters.
const (
	mark       = "\x16"
	errorBegin = "\x0f"
	errorEnd   = "\x0e"
	escape     = "\x1b"
)

var (
	unmarked = strings.NewReplacer(escape+escape, escape, escape+mark, "", escape+errorBegin, "", escape+errorEnd, "",
		mark, "", errorBegin, "", errorEnd, "")
	framing = regexp.MustCompile(`^(?:=== (RUN|PAUSE|CONT|NAME|ATTR|ARTIFACTS)|\s*--- (PASS|FAIL|SKIP):) *(\S*)`)
)

// Write implements [io.Writer].
func (t *transcript) Write(p []byte) (int, error) {
	for piece := range bytes.Lines(p) {
		if t.partial = append(t.partial, piece...); piece[len(piece)-1] != '\n' {
			break
		}
		text, line, marked := strings.Cut(string(t.partial), mark)
		t.partial = t.partial[:0]
		if t.print(text); marked {
			t.frame(line)
		}
	}
	return len(p), nil
}

func (t *transcript) print(text string) {
	if t.current == nil || t.current.verdict == "PASS" || t.current.verdict == "SKIP" {
		t.rest.WriteString(unmarked.Replace(text))
		return
	}
	t.current.output.WriteString(unmarked.Replace(text))
	if t.whole {
		t.current.marked.WriteString(text)
	}
}

// frame reads a line of package testing.
func (t *transcript) frame(line string) {
	found := framing.FindStringSubmatch(line)
	if found == nil {
		if line == "PASS\n" || line == "FAIL\n" {
			t.current, t.ended = nil, true
		}
		return
	}
	action, verdict, name := found[1], found[2], found[3]
	if action == "ARTIFACTS" {
		t.artifacts = append(t.artifacts, Artifact{name, strings.TrimSpace(line[len(found[0]):])})
		return
	}
	if e, ok := t.latest[name]; ok && action == "ATTR" {
		e.attributes = append(e.attributes, strings.TrimSpace(line[len(found[0]):]))
		return
	} else if ok && action == "PAUSE" {
		e.parallel = true
	}
	if action == "RUN" {
		if t.latest == nil {
			t.latest = make(map[string]*entry)
		}
		t.latest[name] = &entry{name: name}
		t.tests = append(t.tests, t.latest[name])
	}
	// A fuzz target reports twice in a search, the second time as the test that runs it.
	if t.current = t.latest[name]; t.current != nil && verdict != "" && t.current.verdict != "SKIP" {
		t.current.verdict, t.current.line = verdict, line
		if verdict == "PASS" && !t.whole {
			t.current.output.Reset()
		}
	}
	if t.running != nil && action != "NAME" {
		t.running(name, action == "RUN" || action == "CONT")
	}
}

// failed returns the tests that have failed, themselves or in a subtest, or that have not ended.
func (t *transcript) failed() (names []string) {
	for _, e := range t.tests {
		name, _, _ := strings.Cut(e.name, "/")
		if (e.verdict == "FAIL" || e.verdict == "" && e == t.current) && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

const skipsItself = "it skips itself"

// skips returns the tests and subtests that have skipped themselves, each with a reason.
func (t *transcript) skips() map[string]string {
	reasons := make(map[string]string)
	for _, e := range t.tests {
		if e.verdict == "SKIP" {
			reasons[e.name] = skipsItself
			text := strings.TrimSpace(e.output.String())
			if last := strings.TrimSpace(text[strings.LastIndexByte(text, '\n')+1:]); last != "" {
				reasons[e.name] += " (" + last + ")"
			}
		}
	}
	return reasons
}

// failures returns the output without that of the tests that have passed or were skipped.
func (t *transcript) failures() string {
	var b strings.Builder
	for _, e := range t.tests {
		switch {
		case e.verdict == "FAIL":
			b.WriteString(e.line + e.output.String())
		case e.verdict == "" && (e == t.current || e.output.Len() > 0):
			b.WriteString("--- FAIL: " + e.name + " (it did not end)\n" + e.output.String())
		}
	}
	return b.String() + t.rest.String() + string(t.partial)
}
