// Package steplist describes the fault phase of a run of nodes as a list of steps: which message is delivered next, which
// timer fires, which operation begins, and which node crashes or restarts.
//
// A list only makes requests. The engine skips a step that is impossible, and adds those that must happen first, so every
// list gives a run that the [Freedoms] allow.
package steplist

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"seedbed.example/internal/base/duration"
	"seedbed.example/internal/core/faultkind"
)

// A Step is one event of one node. Its JSON is a part of repro files.
type Step struct {
	ID   int    `json:"id"` // from 1; it stays when other steps are deleted
	Do   Action `json:"do"`
	Node int    `json:"node"`
	From int    `json:"from,omitempty"` // the sender of a message
	Name string `json:"name,omitempty"` // the type of a message, or the name of a timer; "" is any timer
	Kind string `json:"kind,omitempty"` // inside the envelope of a message; only a [Guess] reads it

	// By is the step that has sent the message or set the timer, or 0 for the start of the run. If that step is gone,
	// another message of the same type and sender is taken, or another timer of the same name.
	By int `json:"by,omitempty"`

	// N tells the messages of one step apart, from 0. For an operation it is its number at its client, or [LastReads]. For
	// a crash within a handler it counts the messages, points and disk operations of that handler, from 1.
	N int `json:"n,omitempty"`

	Within Phase  `json:"within,omitempty"` // of a crash that interrupts the step before it
	Again  bool   `json:"again,omitempty"`  // the message has been delivered before
	At     Time   `json:"notBefore,omitempty"`
	Draws  []Draw `json:"draws,omitempty"`
}

// Label returns the most telling name of the step's message or timer.
func (s *Step) Label() string { return cmp.Or(s.Kind, s.Name) }

// An Action is what happens in a step.
type Action string

// The actions.
const (
	Deliver   Action = "deliver"
	Timer     Action = "timer"
	Operation Action = "operation" // a client of the workload may begin one, as soon as its last one has ended
	Crash     Action = "crash"
	Kill      Action = "kill"
	Restart   Action = "restart"
	Drop      Action = "drop" // a message is lost, also in a list that otherwise loses none
)

// EndsNode reports whether the node is down after the action.
func (a Action) EndsNode() bool { return a == Crash || a == Kill }

// ShortestDowntime is the least time from a crash to its restart, as in a drawn plan. Code may rely on it that two of its
// starts read different times.
const ShortestDowntime = time.Millisecond

// LastReads is the number of the operation in which the client of a store reads its keys, as it does after the faults.
const LastReads = -1

// A Phase is a part of a send, a point or a disk operation.
type Phase string

// The phases.
const (
	Before Phase = "before"
	During Phase = "during" // while the node waits for its disk
	After  Phase = "after"
)

// A Draw is the answer to a choice that was made in a step. Unlike an override, it stays with its step when earlier ones
// are deleted.
type Draw struct {
	Domain  string `json:"domain"`
	Subject string `json:"subject,omitempty"`
	N       int    `json:"n,omitempty"` // counts the choices of this step with the same domain and subject, from 0
	Value   uint64 `json:"value"`
}

// A Time is a virtual time since the start of the run.
type Time time.Duration

// MarshalText implements [encoding.TextMarshaler].
func (t Time) MarshalText() ([]byte, error) { return []byte(time.Duration(t).String()), nil }

// UnmarshalText implements [encoding.TextUnmarshaler].
func (t *Time) UnmarshalText(text []byte) error {
	parsed, err := duration.Parse(string(text))
	if err != nil || parsed < 0 {
		return fmt.Errorf("%q is not a time such as 300ms", text)
	}
	*t = Time(parsed)
	return nil
}

// The limits of a step in a file.
const (
	mostNode   = 1<<16 - 1 // as in a world
	mostNumber = 1_000_000_000
	latest     = Time(100 * 365 * 24 * time.Hour) // when every run ends
)

// Check returns an error if no run can have the step.
func (s *Step) Check() error {
	switch s.Do {
	case Deliver, Timer, Operation, Crash, Kill, Restart, Drop:
	default:
		return fmt.Errorf("do: %q: want deliver, drop, timer, operation, crash, kill or restart", s.Do)
	}
	switch {
	case s.ID < 1 || s.ID > mostNumber:
		return fmt.Errorf("id: %d: want a number from 1 to %d", s.ID, mostNumber)
	case s.Node < 1 || s.Node > mostNode:
		return fmt.Errorf("node: %d: want a number from 1 to %d", s.Node, mostNode)
	case s.From < 0 || s.From > mostNode:
		return fmt.Errorf("from: %d: want a number from 1 to %d", s.From, mostNode)
	case s.By < 0 || s.By > mostNumber || s.N < LastReads || s.N > mostNumber:
		return fmt.Errorf("by: %d, n: %d: want numbers from 0 to %d", s.By, s.N, mostNumber)
	case s.At > latest:
		return fmt.Errorf("notBefore: %v: want at most 100 years", time.Duration(s.At))
	case (s.Do == Deliver || s.Do == Drop) && (s.From < 1 || s.Name == ""):
		return fmt.Errorf("from: %d, name: %q: want the sender and the type of the message", s.From, s.Name)
	case s.Within != "" && s.Within != Before && s.Within != During && s.Within != After:
		return fmt.Errorf("within: %q: want before, during or after", s.Within)
	}
	return nil
}

// Freedoms are the faults that a list may stand for. Without any, all timers are punctual, and each message arrives once
// and within the latency of its link.
type Freedoms struct {
	Loss, Duplicate, Delay bool
	MaxDelay               time.Duration // 0 is no limit
	Pause, ClientPause     bool          // a node may handle its timers and messages late, but in their order
	Crash, Kill            bool
}

// Implicit are the kinds of fault that a list can have without a step for them: it leaves a step out, or has it late.
var Implicit = []string{Loss, Delay, Pause, ClientPause}

// Without returns the freedoms without some of the [Implicit] kinds.
func (f Freedoms) Without(kinds []string) Freedoms {
	f.Loss = f.Loss && !slices.Contains(kinds, Loss)
	f.Delay = f.Delay && !slices.Contains(kinds, Delay)
	f.Pause = f.Pause && !slices.Contains(kinds, Pause)
	f.ClientPause = f.ClientPause && !slices.Contains(kinds, ClientPause)
	return f
}

// Forces reports whether the servers can't do without the steps that have an action, or put them off.
func (f Freedoms) Forces(a Action) bool {
	switch a {
	case Timer:
		return !f.Pause
	case Deliver:
		return !f.Pause && !f.Loss && !f.Delay
	}
	return false
}

// A Trial is a cheaper run for the minimizer. Its verdict must be confirmed by an ordinary run.
type Trial struct {
	Freedoms Freedoms      // of the setup, which are costly to find out
	Until    time.Duration // the list may go on so long, even beyond the span
	Extent   Extent

	// NotesTail goes on noting steps when the list has ended: see [Taken.InTail]. The run stays the same.
	NotesTail bool
}

// An Extent says where a trial ends.
type Extent int

// The extents, from the cheapest.
const (
	ListOnly    Extent = iota
	ListChecked        // the final check judges the state at the end of the list
	ListHealed         // the recovery begins there, and soon gives up
	WholeRun
)

// A List says how a run deals with steps.
type List struct {
	Steps []Step `json:"list"`
	Trial *Trial `json:"-"` // nil for an ordinary run

	// Without has the [Implicit] kinds of fault that the run lacks, although its setup may allow them.
	Without []string `json:"without,omitempty"`

	// Punctual has the nodes that are never paused, although others may be. Their timers fire whether the list has them or not.
	Punctual []int `json:"punctual,omitempty"`

	// Unfinished says that the shrinking of the list was cut short, so that another shrink may delete further steps. It does not
	// change the run.
	Unfinished bool `json:"-"`

	// Known has the messages of another run, if the list is a change of that one's and this is not nil. Any other message
	// is delivered at once. The list has no step for it, and would lose it although nobody has asked for that.
	Known map[Sending]bool `json:"-"`

	// Timetable, if it is not nil, decides on the messages and timers. Steps then has only the other steps.
	Timetable *Timetable `json:"-"`

	// Guess, if it is not nil, fits the list to code that may have changed.
	Guess *Guess `json:"-"`

	// Eager is a client whose messages, and those to it, are delivered at once; or 0. It is for a trial in which an operation
	// has been moved, and may take another way.
	Eager int `json:"-"`

	// Observe makes the run follow its plan, as if it had no list, and only note its steps.
	Observe bool `json:"-"`
}

// A Sending identifies a message by the fields of the step that delivers it.
type Sending struct {
	Node, From, By, N int
	Name              string
}

// Sending returns the message of a delivery.
func (s Step) Sending() Sending { return Sending{s.Node, s.From, s.By, s.N, s.Name} }

// With returns a list that differs from l only in its steps.
func (l *List) With(steps []Step) *List {
	other := *l
	other.Steps = steps
	return &other
}

// A Taken is a step that has happened.
type Taken struct {
	Step
	Time  time.Duration
	Event uint64 // with which it begins in the trace, if there is one
	Inner string // the kind inside the envelope of its message, or ""
	Late  bool   // it is a timer whose node was paused

	// InTail says that the run has taken it by itself, after the end of its list.
	InTail bool
}

// StepsOf returns the list that asks for the steps which a run has taken.
func StepsOf(taken []Taken) []Step {
	steps := make([]Step, len(taken))
	for i := range taken {
		steps[i] = taken[i].Step
	}
	return steps
}

// Merge returns the steps that a run has taken, with those of its list that it has skipped or not reached at their places.
// After a change they may be possible again.
func Merge(list []Step, taken []Taken) (merged []Step) {
	happened := make(map[int]bool)
	for _, t := range taken {
		happened[t.ID] = true
	}
	skippedAfter := make(map[int][]Step) // by the last step before them that has happened, or 0
	last := 0
	for _, s := range list {
		if happened[s.ID] {
			last = s.ID
		} else {
			skippedAfter[last] = append(skippedAfter[last], s)
		}
	}
	merged = skippedAfter[0]
	for _, t := range taken {
		merged = append(merged, t.Step)
		merged = append(merged, skippedAfter[t.ID]...)
	}
	return merged
}

// Timed is like [StepsOf], and asks for each step at the time that it has had.
func Timed(taken []Taken) []Step {
	steps := StepsOf(taken)
	for i := range steps {
		steps[i].At = Time(taken[i].Time)
	}
	return steps
}

// A Mishap is a fault of one message that a list stands for.
type Mishap struct {
	Kind     string
	Event    uint64 // of the trace: its sending, or the delivery of a duplicate
	Delivery Step   // that has delivered it, or would
}

// The kinds of mishaps, which are named after the kinds of fault.
const (
	Loss      = string(faultkind.Loss)
	Delay     = string(faultkind.Delay)
	Duplicate = string(faultkind.Duplicate)
	Pause     = string(faultkind.Pause) // it is later than the network may make it, so it has waited for its receiver

	ClientPause = string(faultkind.ClientPause) // only for [List.Without]
)

// An Overdue is a node that is paused when a list ends: a timer or a message has waited for it since some time.
type Overdue struct {
	Node  int
	Since time.Duration
}

// An Account says what a list has done in a recorded run, besides its steps.
type Account struct {
	Freedoms Freedoms  // of the list
	Mishaps  []Mishap  // in the order of their events
	Overdue  []Overdue // when the list ended

	// Deliveries has a step without an ID for each message that the list could deliver, by the event of its sending.
	Deliveries map[uint64]Step
}

// Sendings returns the messages of the run, for [List.Known].
func (a *Account) Sendings() map[Sending]bool {
	all := make(map[Sending]bool)
	for _, delivery := range a.Deliveries { //seedbed:allow any order gives the same map
		all[delivery.Sending()] = true
	}
	return all
}
