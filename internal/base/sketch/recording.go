package sketch

import (
	"slices"
	"time"
)

// An Env is the sim.Env or the *sim.Process of a server.
type Env interface {
	Log(format string, args ...any)
}

// An Easel holds the function that draws a server. The environments of a simulation embed one, and others don't.
type Easel struct {
	draw      func(*Sketch)
	recording *Recording // nil unless the run is recorded
}

// NewEasel returns the easel of a server that starts. The recording is nil if the run has none.
func NewEasel(r *Recording) Easel { return Easel{recording: r} }

func (e *Easel) easel() *Easel { return e }

// Attach makes draw describe a server after each of its handlers, until it goes down. Draw must not change the server.
// It is called only in recorded runs of a simulation.
func Attach(env Env, draw func(*Sketch)) {
	if simulated, ok := env.(interface{ easel() *Easel }); ok {
		simulated.easel().draw = draw
	}
}

// Attached returns the function that was attached to an easel, or nil.
func Attached(e Easel) func(*Sketch) { return e.draw }

// A Recording has what reports show of a run beyond its trace.
type Recording struct {
	Frames []Frame
	Cuts   []Cut
	Drawn  map[int]bool // the nodes that draw themselves, and whose notes are written for the same readers

	Summarized map[int]bool // the nodes whose state is their status
	Handlers   []Handler
	States     map[int]*Value // the latest of each node that is up
	Partial    bool           // some state was too large to be read whole
	Reports    []*Report
	Finding    Finding
	// These are by the IDs of events.
	Values map[uint64]*Value // messages, inputs and outputs, except those that describe themselves
	Kinds  map[uint64]string // inside the envelopes that are sent
	Notes  map[uint64]string // those that mention nodes, with names for their numbers

	reader   reader
	handling bool // the last of Handlers is running
	names    Names
	caption  Caption

	last  map[int][]Part // by node
	cards map[int]*card  // by node
	open  map[uint64]int // indexes of Cuts, by their handles
}

// A Frame is the sketch of a server after a handler that has changed it.
type Frame struct {
	Event uint64 // the ID of the last event of the trace at that time
	Node  int
	Parts []Part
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
	if slices.EqualFunc(r.last[f.Node], f.Parts, equal) {
		return
	}
	if r.last == nil {
		r.last = make(map[int][]Part)
	}
	r.last[f.Node] = f.Parts
	r.Frames = append(r.Frames, f)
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
