package explain

import (
	"slices"
	"strings"

	"seedbed.example/sim"
)

// maxEffects is how many single effects of faults have lines.
const maxEffects = 6

// aimed are the kinds of fault whose entry in the plan does not say what they hit.
var aimed = []string{"reset", "stall", "lookup", "preempt", "dbcommit", "dbfull", "recovery", "api", "slowstart"}

// addEffects adds the latest connections that were reset or stalled, lookups that failed and goroutines that paused.
// What a node does again and again has one line.
func (x *explainer) addEffects() {
	var lines []line
	for i := range x.events {
		e := &x.events[i]
		if e.Kind != sim.FaultEvent || e.Node == 0 || e.At > x.to || !slices.Contains(aimed, e.Name) {
			continue
		}
		text := x.name(e.Node) + " " + e.Detail
		if e.Name != "lookup" && e.Name != "dbfull" || !slices.ContainsFunc(lines, func(l line) bool { return l.Text == text }) {
			lines = append(lines, line{Line{At: e.At, Text: text}, e.ID})
		}
	}
	x.addLatest(lines, maxEffects)
	x.addPauses()
}

// addPauses adds where goroutines have let others go first, if shrinking has left few such places.
func (x *explainer) addPauses() {
	var lines []line
	for i := range x.events {
		e := &x.events[i]
		if e.Kind == sim.FaultEvent && e.At <= x.to && strings.HasPrefix(e.Name, "a goroutine ") {
			lines = append(lines, line{Line{At: e.At, Text: x.name(e.Node) + ": " + e.Name}, e.ID})
		}
	}
	if len(lines) <= maxEffects {
		x.lines = append(x.lines, lines...)
	}
}
