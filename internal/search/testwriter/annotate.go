package testwriter

import (
	"slices"
	"strings"

	"seedbed.example/internal/base/redact"
	"seedbed.example/internal/plugin/conduct"
	"seedbed.example/internal/report/explain"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// annotate says at the end of each line what its step has done in a recorded run of the script: the content of its message, and
// the first thing that the node has announced.
func (t *transcript) annotate(run *runner.Result) {
	log, messages := conduct.Of(run.World), explain.MessagesOf(run)
	events := run.World.Trace().Events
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

// brief returns the beginning of a text of the user's system, on one line.
func brief(text string) string {
	const longest = 50
	letters := []rune(strings.Join(words(text), " "))
	if len(letters) > longest {
		return string(letters[:longest]) + "…"
	}
	return string(letters)
}
