package schedules

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/prose"
)

// evidence returns the part of a test's output that shows its failure. Stacks have the user's lines first.
func (s *Search) evidence(output string) string {
	const rule, mostRaces = "==================\n", 2
	var races []string
	var rest strings.Builder
	for i, part := range strings.Split(output, rule) {
		if strings.HasPrefix(part, raceWarning) {
			races = append(races, s.stacks(part))
		} else if i > 0 && len(races) == 0 {
			rest.WriteString(rule + part)
		} else {
			rest.WriteString(part)
		}
	}
	if more := len(races) - mostRaces; more > 0 {
		races = append(races[:mostRaces], fmt.Sprintf("(and %s)", prose.LargeCount(more, "further race")))
	}
	text, crashed := tidy(rest.String()), ""
	if at := crash.FindStringIndex(text); at != nil {
		text, crashed = text[:at[0]], excerpt(s.stacks(text[at[0]:]), 60, 0)
	}
	if at := failedTest.FindStringIndex(text); at != nil {
		const context = 10 // lines that the test has printed before
		text = excerpt(text[:at[0]], 0, context) + "\n" + excerpt(text[at[0]:], 70, 30)
	} else {
		text = excerpt(text, 10, 30)
	}
	return strings.Trim(strings.Join(append(races, strings.Trim(text, "\n")+"\n"+crashed), "\n\n"), "\n")
}

var (
	failedTest = regexp.MustCompile(`(?m)^--- FAIL: `)
	noise      = regexp.MustCompile(`(?m)^(FAIL|PASS|=== (RUN|PAUSE|CONT|NAME) .*|coverage: .*)\n| +$|, synctest bubble \d+`)
	// A call is a function and its place, in the stack of a panic or of the race detector.
	call = regexp.MustCompile(`(?m)^( *)(created by )?(\S+?)(?:\([^()\n]*\)| in goroutine \d+)?\n\s+(\S.*\.(?:go|s):\d+)(?: \+0x.*)?\n`)
)

func tidy(output string) string { return noise.ReplaceAllString(output, "") }

// stacks leaves only the user's calls in each stack that has some, and names the function that the innermost one calls.
func (s *Search) stacks(text string) string {
	paragraphs := strings.SplitAfter(strings.TrimRight(text, "\n")+"\n", "\n\n")
	for i, p := range paragraphs {
		calls := call.FindAllStringSubmatch(p, -1)
		standard := func(c []string) bool {
			return s.root != "" && strings.HasPrefix(c[4], s.root) || strings.Contains(c[4], "_testmain.go:")
		}
		first := slices.IndexFunc(calls, func(c []string) bool { return !standard(c) })
		n := -1
		paragraphs[i] = call.ReplaceAllStringFunc(p, func(string) string {
			n++
			c := calls[n]
			if first >= 0 && standard(c) {
				return ""
			}
			inside := ""
			if n == first && n > 0 && c[2] == "" && !strings.HasPrefix(calls[n-1][3], "testing.") && calls[n-1][3] != "panic" {
				inside = ", in " + calls[n-1][3]
			}
			return fmt.Sprintf("  %s%s%s\n      %s\n", c[2], c[3], inside, c[4])
		})
	}
	return strings.TrimRight(strings.Join(paragraphs, ""), "\n")
}

// excerpt returns the first and the last lines of a text.
func excerpt(text string, first, last int) string {
	lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
	if between := len(lines) - first - last; between > 1 {
		gap := fmt.Sprintf("(%s of output omitted)", prose.LargeCount(between, "line"))
		lines = slices.Concat(lines[:first], []string{gap}, lines[len(lines)-last:])
	}
	return strings.Join(lines, "\n")
}
