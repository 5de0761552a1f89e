package export

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/runner"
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
	unanswered := writeImpact(&b, r)
	b.WriteString("\n## Timeline\n\n| time | what happened |\n|---|---|\n")
	story := explain.Run(r, neighbors...)
	writeRows(&b, story.Lines)
	if story.Omission() != "" {
		fmt.Fprintf(&b, "\n%s\n", markdownText(story.Omission()))
	}
	writeTrigger(&b, r, neighbors)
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
	b.WriteString("\n## What limited the damage\n\n")
	if held := slices.DeleteFunc(slices.Clone(s.Checkers), func(id string) bool {
		return slices.ContainsFunc(r.Violations, func(v checkers.Violation) bool { return v.Checker == id })
	}); len(held) > 0 {
		fmt.Fprintf(&b, "- These checks found nothing: %s.\n", markdownText(strings.Join(held, ", ")))
	}
	fmt.Fprintf(&b, "- %d of %d operations were answered.\n", r.Operations-unanswered, r.Operations)
	fmt.Fprintf(&b, "\n## What would have caught it\n\nThe check %s in a test that runs many seeds with faults. "+
		"This failure, as a test, takes milliseconds: keep its repro file.\n", markdownCode(v.Checker))
	_, err := io.WriteString(out, b.String())
	return err
}

// writeImpact writes what clients noticed, and returns how many operations were not answered.
func writeImpact(b *strings.Builder, r *runner.Result) (unanswered int) {
	b.WriteString("\n## Impact\n\n")
	slowest := time.Duration(0)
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
	return unanswered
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
		fmt.Fprintf(b, "| %v | %s |\n", l.At.Round(time.Microsecond), text)
		writeRows(b, l.Nested)
	}
}

// writeTrigger writes the faults, and what the run does without each.
func writeTrigger(b *strings.Builder, r *runner.Result, neighbors []explain.Neighbor) {
	b.WriteString("\n## Trigger\n\n")
	if explain.Healthy(r) {
		fmt.Fprintln(b, explain.NoFault(r))
		return
	}
	others := slices.DeleteFunc(slices.Clone(neighbors), func(n explain.Neighbor) bool {
		return strings.HasPrefix(n.Without, explain.FirstOperation)
	})
	for _, entry := range explain.WithoutPacing(r.Plan) {
		name, outcome := explain.NameFault(r, entry), ""
		i := slices.IndexFunc(others, func(n explain.Neighbor) bool { return n.Without == name })
		if i >= 0 {
			outcome = outcomeWithout(r, others[i].Result)
			others = slices.Delete(others, i, i+1)
		}
		fmt.Fprintf(b, "- %s%s\n", markdownText(explain.Named(r, entry)), outcome)
	}
	for _, n := range others {
		fmt.Fprintf(b, "- %s%s\n", markdownText(n.Without), outcomeWithout(r, n.Result))
	}
	if len(r.Plan)+len(others) == 0 {
		b.WriteString("The faults are in the timeline. None was tested alone.\n")
	}
}

func outcomeWithout(r, neighbor *runner.Result) string {
	switch {
	case neighbor.Verdict == checkers.Holds:
		return ": needed; if it is removed, the test passes"
	case neighbor.Verdict == checkers.Unknown:
		return ": if it is removed, the verdict is unknown"
	case neighbor.Violations[0].SameKind(&r.Violations[0]):
		return ": not needed, the run fails without it too"
	}
	return ": needed; if it is removed, the test fails in another way"
}
