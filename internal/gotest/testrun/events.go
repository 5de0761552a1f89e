package testrun

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"seedbed.example/internal/gotest/schedules"
)

// With -json, go test turns lines with a mark into the events of a test. Without it they are not printed.
func (p *packageTest) frame(format string, args ...any) {
	if p.binary.WantsEvents() {
		fmt.Fprintf(p.out, "\x16"+format+"\n", args...)
	}
}

func (p *packageTest) begin(test string) { p.frame("=== RUN   %s", test) }

func (p *packageTest) attribute(test, key string, value any) {
	p.frame("=== ATTR  %s seedbed.%s %s", test, key, strings.Join(strings.Fields(fmt.Sprint(value)), " "))
}

func (p *packageTest) end(test, verdict string, took time.Duration) {
	p.frame("--- %s: %s (%.2fs)", verdict, test, took.Seconds())
	parent := ""
	if i := strings.IndexByte(test, '/'); i >= 0 {
		parent = test[:i]
	}
	p.frame("=== NAME  %s", parent)
}

// frameParts gives a test that has begun the events of one of its runs, but for the subtests that are left out. The
// output of the test itself may be in its report already.
func (p *packageTest) frameParts(parts []schedules.Part, withOutput bool, leftOut map[string]string) {
	if len(parts) == 0 || !p.binary.WantsEvents() {
		return
	}
	test := parts[0]
	if test.Parallel {
		p.frame("=== PAUSE %s", test.Name)
		p.frame("=== CONT  %s", test.Name)
	}
	for _, attribute := range test.Attributes {
		p.frame("=== ATTR  %s %s", test.Name, attribute)
	}
	directory := p.artifactsOf(test.Name)
	if directory != "" {
		p.frame("=== ARTIFACTS %s %s", test.Name, directory)
	}
	if withOutput && test.Marked != "" {
		fmt.Fprintln(p.out, strings.TrimSuffix(test.Marked, "\n"))
	}
	for _, family := range families(parts[1:]) {
		child := family[0]
		if leftOut[child.Name] == "" {
			p.begin(child.Name)
			p.frameParts(family, true, leftOut)
			p.end(child.Name, child.Verdict, 0)
		}
	}
}

// artifactsOf returns the directory of a test or subtest, "" if it has none.
func (p *packageTest) artifactsOf(test string) string {
	for _, a := range p.artifacts {
		if a.Test == test {
			return a.Directory
		}
	}
	return ""
}

// families returns each of the outermost among some subtests, followed by its descendants. Those of parallel subtests
// are mixed, and the name of a single subtest may have slashes.
func families(parts []schedules.Part) (all [][]schedules.Part) {
	heads := make(map[string]int) // indexes of families
	for _, part := range parts {
		i, found := 0, false
		for name := part.Name; !found && strings.Contains(name, "/"); {
			name = name[:strings.LastIndexByte(name, '/')]
			i, found = heads[name]
		}
		if found {
			all[i] = append(all[i], part)
		} else {
			heads[part.Name] = len(all)
			all = append(all, []schedules.Part{part})
		}
	}
	return all
}

func (p *packageTest) frameRow(row Row) {
	text, _ := json.Marshal(row) // it has only strings and numbers
	p.frame("=== ATTR  %s seedbed.row %s", row.Test, text)
}

// frameTableRow gives a test without a saved failure its row, if there is a table.
func (p *packageTest) frameTableRow(test string) {
	for _, row := range p.Table {
		if row.Test == test && len(p.rows[test]) == 0 {
			p.frameRow(row)
		}
	}
}

// frameUnfinished gives events to the tests that have no result, because the search has ended early.
func (p *packageTest) frameUnfinished(tests []*schedules.Test) {
	for _, t := range tests {
		if t.Failure != nil || t.Name == schedules.AllTests {
			continue
		}
		p.begin(t.Name)
		p.attribute(t.Name, "runs", t.Runs)
		p.attribute(t.Name, "unknown", "the search was interrupted")
		p.frameTableRow(t.Name)
		p.end(t.Name, "SKIP", t.Took)
	}
}
