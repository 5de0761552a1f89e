package sketch

import (
	"slices"
	"time"
)

// A Recording has what reports show of a run beyond its trace.
type Recording struct {
	Cuts  []Cut
	Drawn map[int]bool // the nodes that draw themselves, and whose notes are written for the same readers

	Summarized map[int]bool // the nodes whose state is their status
	Handlers   []Handler
	States     map[int]*Value // the latest of each node that is up
	Partial    bool           // some state was too large to be read whole
	Reports    []*Report
	Finding    Finding
	Afterword  string // what the test has printed since the last handler
	// These are by the IDs of events.
	Values map[uint64]*Value // messages, inputs and outputs, except those that describe themselves
	Kinds  map[uint64]string // inside the envelopes that are sent
	Notes  map[uint64]string // those that mention nodes, with names for their numbers
	Stacks map[uint64][]Call // from which nodes have sent, written and logged, the innermost call first

	reader   reader
	handling bool // the last of Handlers is running
	names    Names
	caption  Caption

	frames []Frame
	last   map[int]Frame  // by node
	open   map[uint64]int // indexes of Cuts, by their handles
}

// A Frame is the sketch of a server after a handler that has changed it.
type Frame struct {
	Event uint64 // the ID of the last event of the trace at that time
	Node  int
	Parts []Part

	Fields *Value // of a server that says nothing about itself, from which [Recording.Frames] draws its parts
}

// A Cut is a period in which all messages from some nodes to others were lost.
type Cut struct {
	From  []int         `json:"from"` // empty for all
	To    []int         `json:"to"`
	Began time.Duration `json:"began"`
	Ended time.Duration `json:"ended"` // -1 if it lasted until the end of the run
}

// Add adds a frame unless the node's last one is the same.
func (r *Recording) Add(f Frame) {
	last := r.last[f.Node]
	if last.Fields == f.Fields && slices.EqualFunc(last.Parts, f.Parts, equal) {
		return
	}
	if r.last == nil {
		r.last = make(map[int]Frame)
	}
	r.last[f.Node] = f
	r.frames = append(r.frames, f)
}

// Frames returns those that change the picture of their server, in their order and with their parts.
func (r *Recording) Frames() []Frame {
	states := make(map[int][]*Value)
	for _, f := range r.frames {
		if f.Fields != nil {
			states[f.Node] = append(states[f.Node], f.Fields)
		}
	}
	cards := make(map[int][][]Part)
	for node, all := range states {
		cards[node] = drawCards(all)
	}

	var drawn Recording
	for _, f := range r.frames {
		if f.Fields != nil {
			f.Parts, f.Fields = cards[f.Node][0], nil
			cards[f.Node] = cards[f.Node][1:]
		}
		drawn.Add(f)
	}
	return drawn.frames
}

func equal(a, b Part) bool {
	return a.Kind == b.Kind && a.Text == b.Text && a.Content == b.Content && a.Value == b.Value &&
		a.Most == b.Most && slices.Equal(a.Cells, b.Cells)
}

// Cut records that a cut begins or ends now.
func (r *Recording) Cut(now time.Duration, handle uint64, from, to []int, begins bool) {
	if !begins {
		r.Cuts[r.open[handle]].Ended = now
		delete(r.open, handle)
		return
	}
	if r.open == nil {
		r.open = make(map[uint64]int)
	}
	r.open[handle] = len(r.Cuts)
	r.Cuts = append(r.Cuts, Cut{append([]int{}, from...), append([]int{}, to...), now, -1})
}
