package record

import (
	"fmt"
	"time"
)

// interventions is what has been done to a recorded run from outside, as data. The trace has only sentences about
// faults, and nothing about the actions of a test.
type interventions struct {
	faults  map[uint64]injection // by the event in which each began
	actions []testAction
}

// An injection is a fault of a plan.
type injection struct {
	Entry fmt.Stringer // a faults.Entry with the times of the world

	// The rest is set when a fault that waits for an operation has met it.
	Aim   string // which operation that was: "just after its 1st write"
	At    time.Duration
	After uint64 // the last event before it

	// Outlasted is the last time at which fault injection stopped for some servers while this fault went on, or 0.
	Outlasted time.Duration
	Remains   string // if only a part went on, the servers whose links stayed cut
}

// A testAction is something that a test has done between two events.
type testAction struct {
	Text  string
	At    time.Duration
	After uint64 // the last event before it
}

// NoteInjection says which entry of a plan has begun in the latest event of a recorded run, and returns that event.
func (r *Recorder) NoteInjection(entry fmt.Stringer) (event uint64) {
	if r.interventions.faults == nil {
		r.interventions.faults = make(map[uint64]injection)
	}
	event = r.LastEvent()
	r.interventions.faults[event] = injection{Entry: entry}
	return event
}

// NoteHit says that the fault which began in an event has met its operation.
func (r *Recorder) NoteHit(event uint64, at time.Duration, aim string) {
	hit := r.interventions.faults[event]
	hit.Aim, hit.At, hit.After = aim, at, r.LastEvent()
	r.interventions.faults[event] = hit
}

// NoteOutlasted says that the fault which began in an event goes on, although fault injection stops now.
func (r *Recorder) NoteOutlasted(event uint64, remains string) {
	lasting := r.interventions.faults[event]
	lasting.Outlasted, lasting.Remains = r.Now(), remains
	r.interventions.faults[event] = lasting
}

// Injection returns the fault that began in an event. It is zero if that is of no plan.
func (r *Recorder) Injection(event uint64) injection { return r.interventions.faults[event] }

// NoteTestAction says what the test of a recorded run does now. A detail is added to the action before it, unless the
// world has moved on since.
func (r *Recorder) NoteTestAction(text string, detail bool) {
	actions := r.interventions.actions
	next := testAction{text, r.Now(), r.LastEvent()}
	if detail && len(actions) > 0 {
		last := &actions[len(actions)-1]
		if last.At == next.At && last.After == next.After {
			last.Text += ", " + text
			return
		}
	}
	r.interventions.actions = append(actions, next)
}

// TestActions returns those actions in their order.
func (r *Recorder) TestActions() []testAction { return r.interventions.actions }
