package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/sim"
)

// How many notes have lines of their own: of a node that panicked or whose assertion failed, of each server
// of a cluster that makes no progress, and of all others.
const (
	maxAsserterNotes = 8
	maxStalledNotes  = 2
	maxNotes         = 3
)

// A repeatedNote is a note that a node has made once or several times.
type repeatedNote struct {
	last  *sim.TraceEvent
	times int
	since time.Duration
}

// latestNotes returns the different notes that no line has yet, the latest first.
func (x *explainer) latestNotes() (notes []repeatedNote) {
	index := make(map[string]int)
	for i := len(x.events) - 1; i >= 0; i-- {
		e := &x.events[i]
		if e.Kind != sim.NoteEvent || isSQL(e) || e.At < x.from || e.At > x.to || x.explained[e.ID] || !x.relevant(e) {
			continue
		}
		text := x.name(e.Node) + ": " + e.Detail
		if _, seen := index[text]; !seen {
			index[text], notes = len(notes), append(notes, repeatedNote{last: e})
		}
		note := &notes[index[text]]
		note.times, note.since = note.times+1, e.At
	}
	return notes
}

// addNotes adds the latest notes of the nodes involved. A note that was repeated has one line.
func (x *explainer) addNotes() {
	var lines, asserter, servers []line
	stalled := make(map[sim.NodeID]int) // number of lines
	since := x.expectedSince()
	for _, note := range x.latestNotes() {
		e := note.last
		text := x.name(e.Node) + ": " + e.Detail
		if note.since < e.At {
			text += fmt.Sprintf(" (%d times since %v)", note.times, note.since.Round(time.Microsecond))
		} else if note.times > 1 {
			text += fmt.Sprintf(" (%d times)", note.times)
		}
		switch l := (line{Line{At: e.At, Text: text}, e.ID}); {
		case x.stalled() && e.At >= since && x.result.World.Client(e.Node) == 0:
			if stalled[e.Node]++; stalled[e.Node] <= maxStalledNotes {
				servers = append(servers, l)
			}
		case !x.involved[e.Node]:
		case x.hasPrograms() && len(x.passing) > 0 && e.Node != x.asserter(): // what it always prints is no news
		case e.Node == x.asserter():
			asserter = append(asserter, l)
		default:
			lines = append(lines, l)
		}
	}
	x.addLatest(servers, maxWaiting)
	slices.Reverse(lines)
	slices.Reverse(asserter)
	x.addLatest(lines, min(maxNotes, max(roomForAnchors-x.length(), 0)))
	x.addLatest(asserter, maxAsserterNotes)
}

// relevant reports whether a note mentions the subject of the violation, if it has
// one.
func (x *explainer) relevant(note *sim.TraceEvent) bool {
	return x.violation == nil || x.violation.About == "" || mentions(note.Detail, x.violation.About)
}

// notes returns what a node noted while it handled an event, and marks the notes
// as explained.
func (x *explainer) notes(handler *sim.TraceEvent) string {
	return x.join(x.handled(handler, sim.NoteEvent))
}

// join joins notes, and marks them as explained.
func (x *explainer) join(notes []*sim.TraceEvent) string {
	var details []string
	for _, note := range notes {
		x.explained[note.ID] = true
		details = append(details, note.Detail)
	}
	return strings.Join(details, "; ")
}
