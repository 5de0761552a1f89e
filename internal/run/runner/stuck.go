package runner

import (
	"fmt"
	"strings"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
)

// This file describes a world that makes no progress.

// recordFinding gives the report of a recorded run a text that it prints in place of the violation's message.
func recordFinding(w *engine.World, text string) {
	record.Of(w).Sketches.Finding = sketch.Finding{Text: strings.TrimSpace(text)}
}

// waiting describes the clients that have not finished, a line for each call that they
// wait in, and then each server.
func waiting(w *engine.World) string {
	var calls []string // in the order of the clients
	clients := make(map[string][]string)
	for _, id := range w.Clients() {
		if in := life.Of(w, id).State().Waiting; in != "" {
			in += waitsAt(w, id)
			if clients[in] == nil {
				calls = append(calls, in)
			}
			clients[in] = append(clients[in], w.Name(id))
		}
	}
	var lines []string
	for _, in := range calls {
		verb := "waits"
		if len(clients[in]) > 1 {
			verb = "wait"
		}
		lines = append(lines, fmt.Sprintf("%s %s in %s", strings.Join(clients[in], ", "), verb, in))
	}
	for _, id := range w.Servers() {
		lines = append(lines, fmt.Sprintf("%s: %s", w.Name(id), status(w, id)))
	}
	return strings.Join(lines, "\n")
}

// waitsAt returns the words that say in which line of the test a process waits, or "".
func waitsAt(w *engine.World, id sim.NodeID) string {
	lines := w.WaitsAt(int(id))
	if lines == "" {
		return ""
	}
	return ", at " + lines
}

// status describes a server: by its own method Status, if it has one.
func status(w *engine.World, id sim.NodeID) string {
	if !w.Up(id) {
		if reason := w.HaltReason(id); reason != nil {
			if program, ok := reason.(interface{ LastOutput() string }); ok {
				return fmt.Sprintf("down, it halted: %v\n%s", reason, program.LastOutput())
			}
			return "down, it halted: " + reason.Error()
		}
		return "down"
	}
	if node, ok := w.Node(id).(interface{ Status() string }); ok {
		return node.Status()
	}
	state := life.Of(w, id).State()
	if state.Ended != "" {
		return state.Ended
	}
	if state.Waiting != "" {
		return "waits in " + state.Waiting + waitsAt(w, id)
	}
	return "up"
}
