package explain

import (
	"slices"
	"strings"

	"seedbed.example/sim"
)

// maxOutput is how many lines of a program's output are shown with its exit.
const maxOutput = 5

// outputHeading is before those lines, here and in the messages of violations.
const outputHeading = "Its last output:"

// halt describes how a node has halted, or a program has ended that was asked to.
func (x *explainer) halt(e *Episode) line {
	halt, verb := x.event(e.event), " halts: "
	if halt.Name == "kill" {
		text := x.name(e.Node) + " is killed" + x.point(e) + x.lastChanges(e, []sim.NodeID{e.Node})
		return line{Line{At: e.Began, Text: text}, e.event}
	}
	if halt.Name == "stop" {
		verb = " stops: "
	}
	return line{Line{At: e.Began, Text: x.name(e.Node) + verb + e.Text + x.lastOutput(halt)}, e.event}
}

// ended is the note that the simulation itself makes when a program exits with code 0.
const ended = "the program has ended"

// lastOutput returns what a program has printed last before its exit, and marks that as explained. For an exit with
// code 0, only what it printed after a signal is of interest.
func (x *explainer) lastOutput(halt *sim.TraceEvent) string {
	if !x.result.World.HasMachines() {
		return ""
	}
	var lines []string
	clean := false
	for i := int(halt.ID) - 1; i >= 0 && len(lines) < maxOutput; i-- {
		e := &x.events[i]
		if e.Node != halt.Node {
			continue
		}
		if e.Kind == sim.BootEvent || clean && e.Kind == sim.FaultEvent && e.Name == "signal" {
			break
		}
		if e.Kind == sim.NoteEvent {
			if x.explained[e.ID] = true; e.Detail == ended {
				clean = true
			} else {
				lines = append(lines, e.Detail)
			}
		}
	}
	if len(lines) == 0 {
		return ""
	}
	slices.Reverse(lines)
	return "\n" + outputHeading + "\n  " + strings.Join(lines, "\n  ")
}

// newVersion says with which version a program starts, if it was given one since its last start.
func (x *explainer) newVersion(boot *sim.TraceEvent) string {
	for i := int(boot.ID) - 2; i >= 0; i-- {
		switch e := &x.events[i]; {
		case e.Node != boot.Node:
		case e.Kind == sim.BootEvent:
			return ""
		case e.Kind == sim.FaultEvent && e.Name == "version":
			return " as " + strings.TrimPrefix(e.Detail, "gets ")
		}
	}
	return ""
}
