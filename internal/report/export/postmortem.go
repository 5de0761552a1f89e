package export

import (
	"cmp"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim/history"
)

// WritePostMortem writes a post-mortem of a recorded failure in Markdown. Its neighbors say which faults were needed.
func WritePostMortem(out io.Writer, s *runner.Scenario, r *runner.Result, neighbors []explain.Neighbor) error {
	if r.Verdict != checkers.Violated {
		return fmt.Errorf("the run %s: there is a post-mortem only of a failure", r.Verdict)
	}
	v := r.Violations[0]
	var b strings.Builder
	title, rest, _ := strings.Cut(v.Message, "\n")
	fmt.Fprintf(&b, "# Post-mortem: %s\n\n%s\n", markdownText(s.ID), markdownText(title))
	if rest != "" {
		fmt.Fprintf(&b, "\n%s\n", markdownBlock(rest))
	}
	if lead := explain.Lead(r); lead != "" {
		fmt.Fprintf(&b, "\n%s\n", markdownBlock(lead))
	}
	writeImpact(&b, r)
	b.WriteString("\n## Timeline\n\n| step | time | what happened |\n|---|---|---|\n")
	story := explain.Run(r, neighbors...)
	writeRows(&b, story.Lines)
	if story.Omission() != "" {
		fmt.Fprintf(&b, "\n%s\n", markdownText(story.Omission()))
	}
	writeTrigger(&b, story.Needs)
	b.WriteString("\n## Conditions\n\n")
	for _, m := range s.Mistakes {
		if m.ID == r.Config.Mistake {
			fmt.Fprintf(&b, "- The code has an injected bug (%s): %s. Source: %s.\n",
				markdownCode(m.ID), markdownText(m.Summary), markdownText(m.Source))
		}
	}
	for _, p := range s.Parameters {
		if value := r.Values[p.ID]; value != "" && value != p.Default && p.ID != "faults" {
			fmt.Fprintf(&b, "- %s: %s (usually %s)\n", markdownText(p.ID), markdownText(value), markdownText(p.Default))
		}
	}
	fmt.Fprintf(&b, "- %d servers, %s of clients\n", r.Servers, prose.Count(r.Operations, "operation"))
	_, err := io.WriteString(out, b.String())
	return err
}

// writeImpact writes what clients noticed.
func writeImpact(b *strings.Builder, r *runner.Result) {
	b.WriteString("\n## Impact\n\n")
	unanswered, slowest := 0, time.Duration(0)
	for _, op := range r.World.History().Operations() {
		switch op.Outcome {
		case history.OK:
			slowest = max(slowest, op.Return-op.Call)
		default:
			unanswered++
		}
	}
	fmt.Fprintf(b, "- %d of %d operations failed, or had no answer.\n- The slowest answer took %v.\n", unanswered, r.Operations, slowest.Round(time.Microsecond))
	for _, v := range r.Violations {
		fmt.Fprintf(b, "- Violated: %s.\n", markdownText(v.Checker))
	}
}

// writeRows writes the lines of a story, and those that are nested in them.
func writeRows(b *strings.Builder, lines []explain.Line) {
	for _, l := range lines {
		text := markdownText(l.Text)
		if l.Violation && text != "" {
			text = "**" + text + "**"
		}
		for _, change := range l.Changes {
			text += "<br>" + markdownText(change.String())
		}
		step := ""
		if l.Step > 0 {
			step = strconv.Itoa(l.Step)
		}
		fmt.Fprintf(b, "| %s | %v | %s |\n", step, l.At.Round(time.Microsecond), text)
		writeRows(b, l.Nested)
	}
}

// writeTrigger writes the faults that the failure needs.
func writeTrigger(b *strings.Builder, needs explain.Needs) {
	heading := cmp.Or(needs.Heading, "No fault is known to be needed. The timeline has those of the run.")
	fmt.Fprintf(b, "\n## Trigger\n\n%s\n", markdownText(heading))
	for _, f := range needs.Faults {
		fmt.Fprintf(b, "- %s\n", markdownText(f.Text))
	}
}
