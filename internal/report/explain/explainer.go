package explain

import (
	"cmp"
	"slices"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// An explainer collects the lines of one explanation.
type explainer struct {
	run
	roles      []sim.Role // that began before the violation
	episodes   []Episode
	from       time.Duration       // the part of the run to explain: it ends with the violation
	faultsFrom time.Duration       // the same for faults, crashes and pauses
	involved   map[sim.NodeID]bool // nodes whose notes are of interest
	explained  map[uint64]bool     // events that a line describes already
	repeated   []bool              // episodes to omit: see omitRepeatedCrashes
	subject    []line              // about what the violation names
	lines      []line
	omitted    int

	handlers  *handlers         // see steps
	contents  map[*step]string  // see content
	renamed   map[uint64]string // see nameOfFile
	told      map[*step]bool    // the steps that have lines
	passing   []*comparison
	contrasts []Contrast
}

// A line has the event that it describes, which orders events of the same time.
type line struct {
	Line
	event uint64
}

// last is the event of lines that come after all others of their time.
const last = ^uint64(0)

func newExplainer(r *scenarios.Result) *explainer {
	x := &explainer{
		run: *newRun(r), involved: make(map[sim.NodeID]bool), explained: make(map[uint64]bool),
		contents: make(map[*step]string), told: make(map[*step]bool),
	}
	x.episodes = Episodes(r)
	for _, role := range r.World.Trace().Roles() {
		if role.Began <= x.to {
			x.roles = append(x.roles, role)
		}
	}
	x.subject = x.subjectLines()
	x.from = x.beginning()
	x.faultsFrom = min(x.from, x.firstFault())
	return x
}

// earlierRoles is how many changes of role before a violation are explained, if
// nothing else says where its causes begin.
const earlierRoles = 3

// beginning returns the time from which on the run is explained.
func (x *explainer) beginning() time.Duration {
	switch {
	case x.counterexample() != nil && len(x.counterexample().Operations) > 0:
		return x.counterexample().Operations[0].Call
	case x.stalled():
		return x.lastAnswer()
	case len(x.subject) > 0:
		return x.subject[0].At
	case len(x.roles) > 0:
		return x.roles[max(0, len(x.roles)-earlierRoles)].Began
	default:
		return 0
	}
}

// firstFault returns when the first fault of the plan began, if all that began before the
// violation fit into the explanation: if shrinking has left so few, each of them matters.
func (x *explainer) firstFault() time.Duration {
	first, count := x.to, 0
	for _, e := range x.result.Plan {
		e = friend.Of(x.result).Timed(e)
		if e.At <= x.to {
			first, count = min(first, e.At), count+1
		}
	}
	if count > maxFaults {
		return x.to
	}
	return first
}

// lastAnswer returns when a client last received an answer, 0 if none did.
func (x *explainer) lastAnswer() time.Duration {
	var at time.Duration
	operations := x.result.World.History().Operations()
	for i := range operations {
		if op := &operations[i]; op.Outcome == history.OK {
			at = max(at, op.Return)
		}
	}
	return at
}

// steps returns the steps of the run. Not every use of an explainer needs them.
func (x *explainer) steps() *handlers {
	if x.handlers == nil {
		x.handlers = newSteps(x.events, friend.Of(x.result.World).Interruptions())
	}
	return x.handlers
}

// handled returns the events of one kind that a node caused while it handled an
// event. Changes of role count as notes.
func (x *explainer) handled(handler *sim.TraceEvent, kind sim.TraceEventKind) []*sim.TraceEvent {
	var caused []*sim.TraceEvent
	for i := range x.events[handler.ID:] {
		if e := &x.events[int(handler.ID)+i]; e.Cause == handler.ID && e.Node == handler.Node && (e.Kind == kind || kind == sim.NoteEvent && e.Kind == sim.RoleEvent) {
			caused = append(caused, e)
		}
	}
	return slices.DeleteFunc(caused, isSQL) // which has lines of its own
}

func (x *explainer) add(at time.Duration, event uint64, text string) {
	x.lines = append(x.lines, line{Line{At: at, Text: text}, event})
}

// addLatest adds the latest of the lines, at most limit.
func (x *explainer) addLatest(lines []line, limit int) {
	slices.SortStableFunc(lines, func(a, b line) int { return cmp.Compare(a.At, b.At) })
	x.lines = append(x.lines, lines[max(0, len(lines)-limit):]...)
}

// chosen returns the lines that have been added.
func (x *explainer) chosen() (lines []Line) {
	slices.SortStableFunc(x.lines, func(a, b line) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.event, b.event))
	})
	x.omitRepeatedOutput()
	x.shortenPaths()
	for _, l := range x.lines {
		if l.event <= uint64(len(x.events)) {
			l.Event = l.event
		}
		lines = append(lines, l.Line)
	}
	return lines
}
