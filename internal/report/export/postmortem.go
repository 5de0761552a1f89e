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
	"seedbed.example/scenarios"
	"seedbed.example/sim/faults"
	"seedbed.example/sim/history"
)

// WritePostMortem writes a post-mortem of a recorded failure in Markdown. Again runs the scenario with another plan, to
// find out which faults were needed.
func WritePostMortem(out io.Writer, s *scenarios.Scenario, r *scenarios.Result, again func(plan faults.Plan) (checkers.Verdict, error)) error {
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
	for _, l := range explain.Run(r).Lines {
		text := markdownText(l.Text)
		if l.Violation && text != "" {
			text = "**" + text + "**"
		}
		fmt.Fprintf(&b, "| %v | %s |\n", l.At.Round(time.Microsecond), text)
	}
	if err := writeTrigger(&b, r, again); err != nil {
		return err
	}
	b.WriteString("\n## Conditions\n\n")
	for _, m := range s.Mistakes {
		if m.ID == r.Config.Mistake {
			fmt.Fprintf(&b, "- The code has a mistake (%s): %s. Source: %s.\n",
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
func writeImpact(b *strings.Builder, r *scenarios.Result) (unanswered int) {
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

// writeTrigger writes the faults, and whether each was needed.
func writeTrigger(b *strings.Builder, r *scenarios.Result, again func(faults.Plan) (checkers.Verdict, error)) error {
	b.WriteString("\n## Trigger\n\n")
	if len(r.Plan) == 0 {
		b.WriteString("No fault: it fails on a healthy network.\n")
		return nil
	}
	const most = 10
	for i, fault := range r.Plan {
		needed := ""
		if len(r.Plan) <= most {
			verdict, err := again(slices.Delete(slices.Clone(r.Plan), i, i+1))
			if err != nil {
				return err
			}
			if needed = ": not needed, the run fails without it too"; verdict == checkers.Holds {
				needed = ": without it, the run holds"
			}
		}
		fmt.Fprintf(b, "- %s%s\n", markdownText(explain.Named(r, fault)), needed)
	}
	return nil
}
