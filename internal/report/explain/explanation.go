package explain

import (
	"time"

	"seedbed.example/internal/run/runner"
)

// An Explanation describes how a run came to its violation.
type Explanation struct {
	Lines []Line `json:"lines"` // in the order of time; the last is the violation
	// Omitted is the number of faults that began before the violation and have no
	// line, because they ended early or others are more likely to matter.
	Omitted int `json:"omitted"`
	// Contrasts has a result for each fault or choice without which the run was repeated.
	Contrasts []Contrast `json:"contrasts,omitempty"`
	// Cut is the number of lines for which there was no room.
	Cut int `json:"cut,omitempty"`
	// LeftOut counts what else has no line, in phrases such as "12 steps that changed nothing".
	LeftOut []string `json:"leftOut,omitempty"`

	// First has the state of each node after its start, and Last that of the nodes which the violation involves.
	First []State `json:"first,omitempty"`
	Last  []State `json:"last,omitempty"`

	// Headline is the violation with its whole message, which cites steps where it can. It is "" if there is none.
	Headline string `json:"-"`
	// Needs are the faults that the failure needs, as far as its neighbors show them.
	Needs Needs `json:"-"`
	// Legend explains the signs that the lines use, or is "".
	Legend string `json:"-"`

	finding     string // the message for the last line, if the story has a better one than the trace
	conclusions []string
	terse       bool // its text saves room
}

// A Line describes one step or event.
type Line struct {
	At        time.Duration `json:"at"` // virtual time since the start of the run
	Text      string        `json:"text"`
	Violation bool          `json:"violation,omitempty"` // the violation, or the answer that reveals it
	Event     uint64        `json:"event,omitempty"`     // the ID of the event in the trace, 0 if it describes several

	Step    int      `json:"step,omitempty"`    // its number, from 1; 0 for a fault, a first start or a remark
	Changes []Change `json:"changes,omitempty"` // of the fields of its node
	Printed []string `json:"printed,omitempty"` // the lines that its node wrote to the standard output and error
	Nested  []Line   `json:"nested,omitempty"`  // what happened as a part of it
	Mark    string   `json:"mark,omitempty"`    // which of the needed faults it has, such as "needed fault F1"

	// The rest is for pages.
	Brief      string `json:"-"` // the gist of a step, if its server says in its own words what it does
	Difference string `json:"-"` // the part of Brief that the same step of another run lacks
	Routine    bool   `json:"-"` // the step only keeps a bundled protocol going
}

// A Change is a part of a node's state that a step has changed.
type Change struct {
	Path string `json:"path"`          // as in Go: "votes[b].term"
	Old  string `json:"old,omitempty"` // "" if the part is new
	New  string `json:"new,omitempty"` // "" if it was removed
}

// A State has the fields of one node, or those that several nodes have in common.
type State struct {
	Nodes  string   `json:"nodes"`            // their names
	Fields []Field  `json:"fields,omitempty"` // in the order of their declaration
	Notes  []string `json:"notes,omitempty"`  // such as what the node keeps doing
}

// A Field is a field of a node with its value.
type Field struct {
	Name  string `json:"name"`           // as in the struct
	Value string `json:"value"`          // as the report prints it
	Step  int    `json:"step,omitempty"` // the last that has changed it, if that has a line
}

// Run explains a recorded run. With neighbors, it also says which faults and choices are causes, and what differs without
// them. Without a recording, the explanation is only the violation.
func Run(result *runner.Result, neighbors ...Neighbor) *Explanation {
	return Mentioning("", result, neighbors...)
}

// Mentioning is like [Run], but tells only the steps that mention a text, with their causes. The text "" selects the whole story.
func Mentioning(text string, result *runner.Result, neighbors ...Neighbor) *Explanation {
	r := newRun(result)
	r.sought = text
	r.needed = r.neededMessages(neighbors)
	var e *Explanation
	if isService(r) {
		e = serviceStory(r, neighbors)
	} else {
		e = nodeStory(r)
	}
	addFrame(e, r, neighbors)
	e.Lines = append(e.Lines, r.lastLine(e.finding))
	if e.Headline == "" && r.violation != nil {
		e.Headline = r.violation.Checker + ": " + r.violation.Message
	}
	return e
}
