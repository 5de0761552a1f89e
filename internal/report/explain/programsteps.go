package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/sim"
)

// The steps of a program are mostly segments of TCP, which say nothing to its author. Its story has what faults did to
// them, the requests in them, and what it has printed that it does not print in a passing run.

// How many lines there are of each sort.
const (
	maxHitPackets = 4
	maxOwnOutput  = 8
)

func (x *explainer) hasPrograms() bool { return x.result.World.HasMachines() }

func (x *explainer) addProgramSteps() {
	var chain []*step
	if x.counterexample() == nil && x.violation.Checker != "postgres" { // operations and transactions say more
		chain = x.chain()
	}
	for i, s := range chain {
		x.involved[s.Node] = true
		if s.Kind != sim.DeliverEvent {
			continue
		}
		setsOff := i == 0 && x.violation.Checker == "panic" && x.cargo(x.event(s.Cause)) == "" // a request has its own line
		if s.Name != segment || setsOff {
			x.add(s.At, s.ID, x.trigger(s))
		}
	}
	x.addHitPackets()
	x.addOwnOutput()
}

// addHitPackets adds the packets that a fault has lost or delayed, if there are few.
func (x *explainer) addHitPackets() {
	var lines []line
	for i := range x.events {
		e := &x.events[i]
		if e.Kind != sim.SendEvent || e.At > x.to {
			continue
		}
		fate := x.fate(e)
		if fate == "" || strings.Contains(fate, "receiver") { // its crash has a line
			continue
		}
		if strings.Contains(fate, "delayed") {
			fate += fmt.Sprintf(" by %v", x.travelTime(e).Round(time.Millisecond))
		}
		what := e.Name + inParentheses(e.Detail)
		if x.cargo(e) != "" {
			what = "a segment with " + x.cargo(e)
		}
		text := fmt.Sprintf("%s from %s to %s is %s", what, x.name(e.Node), x.name(e.Peer), fate)
		lines = append(lines, line{Line{At: e.At, Text: text}, e.ID})
	}
	if len(lines) <= 2*maxHitPackets {
		x.addLatest(lines, maxHitPackets)
	}
}

// addOwnOutput adds the first and the last lines of output that a passing neighbor does not have.
func (x *explainer) addOwnOutput() {
	var lines []line
	seen := make(map[string]bool)
	for i := range x.events {
		e := &x.events[i]
		if e.Kind != sim.NoteEvent || isSQL(e) || e.At > x.to || x.explained[e.ID] || len(x.passing) == 0 {
			continue
		}
		gist := x.gist(e)
		if x.lacking(gist) == len(x.passing) && !seen[gist] {
			seen[gist] = true
			lines = append(lines, line{Line{At: e.At, Text: x.name(e.Node) + ": " + e.Detail}, e.ID})
		}
	}
	more := len(lines) - maxOwnOutput
	if more > 0 {
		lines = slices.Delete(lines, maxOwnOutput/2, maxOwnOutput/2+more)
	}
	for _, l := range lines {
		x.explained[l.event] = true
	}
	x.lines = append(x.lines, lines...)
}
