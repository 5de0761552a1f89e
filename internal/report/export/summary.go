package export

import (
	"fmt"
	"strings"
)

// A Summary is the result of one test, for the page of a CI job.
type Summary struct {
	Test     string
	Failed   bool     // also if it has neither Errors nor Failures
	Verdict  string   // a sentence
	Shown    string   // what the runs that hold have examined, or ""
	Notes    []string // what qualifies the verdict, such as what was not tested
	Counts   []string // what the runs that hold have reached
	Errors   []string // why the test fails, apart from violations
	Failures []SummedFailure
}

// A SummedFailure stands for the failures of a test that are likely the same bug.
type SummedFailure struct {
	Violation string // its first line
	Runs      string // which runs had it
	Command   string // that repeats one
	Report    string // the rest of what the test has printed; "" if it has none
}

// Markdown returns the summary as a section of a page.
func (s *Summary) Markdown() string {
	var b strings.Builder
	verdict := s.Verdict
	if s.Shown != "" {
		verdict += " Checked: " + s.Shown + "."
	}
	fmt.Fprintf(&b, "### %s\n\n%s\n\n", markdownText(s.Test), markdownText(verdict))
	for _, note := range s.Notes {
		fmt.Fprintf(&b, "%s\n\n", markdownText(note))
	}
	if len(s.Counts) > 0 {
		fmt.Fprintf(&b, "%s\n\n", markdownBlock(strings.Join(s.Counts, "\n")))
	}
	for _, text := range s.Errors {
		fmt.Fprintf(&b, "%s\n\n", markdownBlock(text))
	}
	for i, f := range s.Failures {
		fmt.Fprintf(&b, "#### %d. %s\n\n", i+1, markdownText(f.Violation))
		fmt.Fprintf(&b, "%s. To repeat it:\n\n%s\n\n", markdownText(f.Runs), markdownBlock(f.Command))
		if f.Report != "" {
			fmt.Fprintf(&b, "<details><summary>Report</summary>\n\n%s\n\n</details>\n\n", markdownBlock(f.Report))
		}
	}
	return b.String()
}
