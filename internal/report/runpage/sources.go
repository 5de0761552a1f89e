package runpage

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/internal/report/steps"
	"seedbed.example/sim"
)

// A source is a line of the user's code from which a step has sent, written or logged.
type source struct {
	Does  string   `json:"does"`           // such as "sends Vote"
	Lines []string `json:"lines"`          // such as "node.go:31": that line, and then those of its callers
	Code  string   `json:"code,omitempty"` // of the first of them, if its file is at hand
}

// A codeReader has the lines of the source files that it has read.
type codeReader map[string][]string

// sourcesOf returns those of a step, in the order of its acts.
func (c codeReader) sourcesOf(s *steps.Step, stacks map[uint64][]sketch.Call, events []sim.TraceEvent) (all []source) {
	const most = 8
	for _, e := range s.Events(sim.SendEvent, sim.DiskEvent, sim.NoteEvent, sim.RoleEvent) {
		calls := stacks[e.ID]
		if calls == nil {
			continue
		}
		next := source{Does: "logs", Code: c.line(calls[0])}
		switch e.Kind {
		case sim.SendEvent:
			next.Does = "sends " + events[e.ID-1].Name // which is the kind inside an envelope
		case sim.DiskEvent:
			next.Does = "disk: " + e.Name
		}
		for _, call := range calls {
			next.Lines = append(next.Lines, fmt.Sprintf("%s:%d", filepath.Base(call.File), call.Line))
		}
		isSame := func(known source) bool { return known.Does == next.Does && slices.Equal(known.Lines, next.Lines) }
		if len(all) < most && !slices.ContainsFunc(all, isSame) {
			all = append(all, next)
		}
	}
	return all
}

// line returns the code of a call, or "".
func (c codeReader) line(call sketch.Call) string {
	const longest = 160
	lines, known := c[call.File]
	if !known {
		text, _ := os.ReadFile(call.File) // the binary may run on another computer, or was built with -trimpath
		lines = strings.Split(string(text), "\n")
		c[call.File] = lines
	}
	if call.Line < 1 || call.Line > len(lines) {
		return ""
	}
	return sketch.Abridge(strings.TrimSpace(lines[call.Line-1]), longest)
}
