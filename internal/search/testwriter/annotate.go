package testwriter

import (
	"slices"
	"strings"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// annotate says at the end of each line what its step has done in a recorded run of the script: the content of its message, and
// the first thing that the node has announced.
func (t *transcript) annotate(run *runner.Result) {
	log, messages := conduct.Of(run.World), explain.MessagesOf(run)
	events := run.World.Trace().Events
	t.annotateStretches(log.Taken(), events[:log.ListEnd()])
	end := log.ListEnd()
	for _, step := range slices.Backward(log.Taken()) {
		line, hasLine := t.lineOf[step.ID]
		own := events[max(step.Event, 1)-1 : end]
		end = max(step.Event, 1) - 1
		if !hasLine || len(own) == 0 || strings.HasPrefix(t.lines[line], "s.Do(") {
			continue
		}

		var parts []string
		if own[0].Kind == sim.DeliverEvent {
			content := redact.Text(messages.Content(own[0].Cause))
			if !strings.Contains(content, redact.Mask) { // another field may repeat a secret
				parts = append(parts, strings.TrimPrefix(content, own[0].Name))
			}
		}
		first := slices.IndexFunc(own, func(e sim.TraceEvent) bool {
			return int(e.Node) == step.Node && (e.Kind == sim.RoleEvent || e.Kind == sim.InvokeEvent || e.Kind == sim.NoteEvent && e.Name == "log")
		})
		if first >= 0 {
			parts = append(parts, own[first].Detail)
		}
		parts = slices.DeleteFunc(parts, func(part string) bool { return part == "" || part == "{}" })
		for i, part := range parts {
			parts[i] = brief(part)
		}
		if len(parts) > 0 {
			t.lines[line] += " // " + strings.Join(parts, "; ")
		}
	}
}

// annotateStretches says at the end of each call of Settle what that has led to: the last operation that has ended, or the
// last role that a node has announced. The events end with the script.
func (t *transcript) annotateStretches(taken []steplist.Taken, events []sim.TraceEvent) {
	// firstEventFrom returns the index of the event with which the steps from an index on begin. A loss has no event of its own.
	firstEventFrom := func(index int) int {
		for _, step := range taken[index:] {
			if step.Do != steplist.Drop {
				return min(max(int(step.Event), 1)-1, len(events))
			}
		}
		return len(events)
	}
	for _, played := range t.played {
		if played.hasGoal { // which the call states
			continue
		}
		first, end := firstEventFrom(played.start), firstEventFrom(played.end)
		outcome := ""
		for _, e := range events[first:max(first, end)] {
			switch e.Kind {
			case sim.ReturnEvent:
				outcome = "the operation of " + t.nodeInWords(e.Node) + " ends"
			case sim.RoleEvent:
				outcome = t.nodeInWords(e.Node) + ": " + e.Detail
			}
		}
		if outcome != "" {
			t.lines[played.line] += " // " + brief(outcome)
		}
	}
}

// brief returns the beginning of a text of the user's system, on one line.
func brief(text string) string {
	const longest = 50
	letters := []rune(strings.Join(words(text), " "))
	if len(letters) > longest {
		return string(letters[:longest]) + "…"
	}
	return string(letters)
}
