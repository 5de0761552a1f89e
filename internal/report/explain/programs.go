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
	unfinished := ""
	if halt.Name == "stop" {
		verb = " stops: "
		if x.leavesFileEmpty(e) {
			unfinished = x.lastChanges(e, []sim.NodeID{e.Node})
		}
	}
	return line{Line{At: e.Began, Text: x.name(e.Node) + verb + e.Text + unfinished + x.lastOutput(halt)}, e.event}
}

// ended is the note that the simulation itself makes when a program exits with code 0.
const ended = "the program has ended"

// lastOutput returns what a program has printed last before its exit, and marks that as explained.
func (x *explainer) lastOutput(halt *sim.TraceEvent) string {
	for _, note := range x.lastNotes(halt) {
		x.explained[note.ID] = true
	}
	lines := x.printedBefore(halt)
	if len(lines) == 0 {
		return ""
	}
	return "\n" + outputHeading + "\n  " + strings.Join(lines, "\n  ")
}

// printedBefore returns the last lines that a program has printed before its exit.
func (x *explainer) printedBefore(halt *sim.TraceEvent) (lines []string) {
	for _, note := range x.lastNotes(halt) {
		if note.Detail != ended {
			lines = append(lines, note.Detail)
		}
	}
	return lines
}

// lastNotes returns the last notes of a program before its exit. For an exit with code 0, only those after a signal
// are of interest.
func (x *explainer) lastNotes(halt *sim.TraceEvent) (notes []*sim.TraceEvent) {
	if !x.result.World.HasMachines() {
		return nil
	}
	printed, clean := 0, false
	for i := int(halt.ID) - 1; i >= 0 && printed < maxOutput; i-- {
		e := &x.events[i]
		if e.Node != halt.Node {
			continue
		}
		if e.Kind == sim.BootEvent || clean && e.Kind == sim.FaultEvent && e.Name == "signal" {
			break
		}
		if e.Kind == sim.NoteEvent {
			if notes = append(notes, e); e.Detail == ended {
				clean = true
			} else {
				printed++
			}
		}
	}
	slices.Reverse(notes)
	return notes
}

// An utterance is a line that a program has printed, without the time before it.
type utterance struct {
	node sim.NodeID
	text string
}

func uttered(node sim.NodeID, line string) utterance {
	return utterance{node, logTime.ReplaceAllString(line, "")}
}

// gistOf is [uttered] without any numbers, so that a line of JSON with a time is the same as the one before.
func gistOf(node sim.NodeID, line string) utterance {
	return utterance{node, numbers.ReplaceAllString(uttered(node, line).text, "")}
}

// explainLastWords marks the notes as explained that a program prints again and again before it exits: the lines about
// its exits have them.
func (x *explainer) explainLastWords() {
	times := make(map[utterance]int)
	for i := range x.events {
		if e := &x.events[i]; e.Kind == sim.HaltEvent && e.At <= x.to && e.Name != "kill" && e.Name != "stop" {
			for _, line := range x.printedBefore(e) {
				times[gistOf(e.Node, line)]++
			}
		}
	}
	for i := 0; i < len(x.events) && len(times) > 0; i++ {
		if e := &x.events[i]; e.Kind == sim.NoteEvent && times[gistOf(e.Node, e.Detail)] > 1 {
			x.explained[e.ID] = true
		}
	}
}

// omitRepeatedOutput shortens the lines about exits that only repeat the output of an earlier one.
func (x *explainer) omitRepeatedOutput() {
	shown := make(map[utterance]bool)
	for i := range x.lines {
		l := &x.lines[i]
		text, output, ok := strings.Cut(l.Text, "\n"+outputHeading)
		if !ok || l.event == 0 || l.event > uint64(len(x.events)) {
			continue
		}
		u := gistOf(x.event(l.event).Node, output)
		if shown[u] {
			l.Text = text + ", with the same output"
		}
		shown[u] = true
	}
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
