package testwriter

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim"
)

// This file has the calls with which a transcript plays a stretch.

// A heldMessage is one that the script has put aside for a later step.
type heldMessage struct {
	selection sim.Selection
	name      string // that its variable resembles
	line      int    // the index of the call of Hold
	variable  string // "" until the script asks for it
}

// A playedStretch says which steps of the script's own run a line has taken.
type playedStretch struct {
	line       int
	hasGoal    bool
	start, end int // as indices in the log of that run
}

// runStretch lets the side of a stretch run by itself.
func (t *transcript) runStretch(st stretch) {
	// The stretch may replace a needed fault by the loss of other messages, or do without it. So its line gets no comment.
	for i := st.start; i < st.end; i++ {
		for _, at := range []place{{step: i}, {step: i, after: true}} {
			t.replaced = append(t.replaced, t.remarks[at]...)
			delete(t.remarks, at)
		}
	}
	t.holdForLater(st)

	var variables []string
	for _, id := range st.side {
		variables = append(variables, t.node(int(id)))
	}
	side, text := t.script.Among(st.side...), "s.Among("+strings.Join(variables, ", ")+")"
	t.played = append(t.played, playedStretch{line: len(t.lines), hasGoal: st.goal != nil, start: len(t.log().Taken())})
	played := &t.played[len(t.played)-1]
	defer func() { played.end = len(t.log().Taken()) }() // a violation ends the script with a panic
	if st.goal == nil {
		t.call("%s.Settle()", text)
		side.Settle()
	} else {
		t.runUntil(side, text, st)
	}

	for _, step := range t.steps[st.start:st.end] {
		t.dropLost(step.ID)
	}
}

// runUntil runs a side, whose expression is given, until it has sent the goal of a stretch.
func (t *transcript) runUntil(side sim.Side, sideText string, st stretch) {
	p := st.goal.packet
	what := t.nodeInWords(p.From) + " sends " + kindInWords(p)
	to := sim.NodeID(0)
	if !st.goal.toAnyone {
		to = p.To.Node()
		what += " to " + t.nodeInWords(to)
	}
	m := t.selectLike(p, to, slices.Concat(t.inner().Selectable(), st.goal.earlier))
	if m.condition != "" {
		what += " with " + strings.Replace(m.condition, "m.", "", 1)
	}

	// Nodes that miss the goal would otherwise run for the whole bound of the Setup.
	stepsLeft := 4*(st.end-st.start) + 50
	done := func() bool {
		stepsLeft--
		if stepsLeft < 0 {
			t.giveUp()
		}
		return t.script.Has(sim.Selection(m.Selection))
	}
	if done() { // an older message meets the condition, so the call would not do what it says
		t.giveUp()
	}
	t.call("%s.Until(%q, func() bool { return s.Has(%s) })", sideText, what, m.text)
	side.Until(what, done)
}

// holdForLater holds the waiting messages that a stretch would deliver or lose, and that the steps after it need.
func (t *transcript) holdForLater(st stretch) {
	isInside := func(node int) bool { return st.side == nil || slices.Contains(st.side, sim.NodeID(node)) }
	for i := st.end; i < len(t.steps); i++ {
		step := t.steps[i].Step
		isSent := step.By == 0 || t.indexOf[step.By] < st.start
		if step.Do != steplist.Deliver || !isSent || !isInside(step.From) && !isInside(step.Node) {
			continue
		}
		p, _, _, _ := t.inner().Locate(step)
		if p == nil || t.held[p] != nil || !t.has(detail{sort: "hold", index: i}) {
			continue
		}
		m, text, _ := t.selectMessage(step)
		held := &heldMessage{name: "late " + kindInWords(p) + " to " + t.nodeInWords(p.To), line: len(t.lines)}
		t.call("s.Hold(%s)", text)
		held.selection = t.script.Hold(m)
		t.held[p] = held
	}
}

// variableOf returns the variable that has the selection of a held message.
func (t *transcript) variableOf(held *heldMessage) string {
	if held.variable == "" {
		held.variable = t.unique(held.name)
	}
	return held.variable
}

// linesWithVariables returns the lines of the script, in which each call of Hold declares its variable if a line uses that. Go allows
// no unused variable, and the violation may end the script before the delivery.
func (t *transcript) linesWithVariables() []string {
	lines := slices.Clone(t.lines)
	for _, held := range t.held {
		usesIt := func(line string) bool { return strings.Contains(line, "("+held.variable+")") }
		if held.variable != "" && slices.ContainsFunc(t.lines[held.line:], usesIt) {
			lines[held.line] = held.variable + " := " + lines[held.line]
		}
	}
	return lines
}

// nodeInWords returns what the condition of a stretch calls a node.
func (t *transcript) nodeInWords(id sim.NodeID) string {
	name := t.script.World().Name(id.Node())
	if hasSecret(name) {
		return fmt.Sprint("node ", int(id.Node()))
	}
	return name
}

// kindInWords returns what the script calls the message of a packet.
func kindInWords(p *engine.Packet) string {
	kind := cmp.Or(p.Kind.Inner, p.Kind.Name)
	if hasSecret(kind) {
		return "a message"
	}
	return kind
}
