package sketch

// A Handler is one call of a node's code.
type Handler struct {
	Node        int
	First, Last uint64 // the IDs of the event that began it, and of the last event of the trace when it ended
	// Before differs from the previous After if the node shares memory with another one or with the test. Both are nil
	// if the node has no state that can be read, and Before is nil in its start.
	Before, After *Value
	Clock         string // what it has first read on its clock, if that was wrong
	Continues     bool   // the previous one, with a message that has waited in the mailbox of a process
	Entered       bool   // its code has run, which it does not for a message that stays in the mailbox of a process
	Printed       string // on the standard output and error
}

// A Call is a line of the user's code that is on the stack.
type Call struct {
	File string
	Line int
}

// A Report is what a node has told its test: through scenarios.Replicas, or by calling a function in one of its fields.
type Report struct {
	Event     uint64   // the ID of the last event of the trace at that time
	Handled   bool     // a handler has made it, and not a function of the test
	Node      int      // the replica
	Callback  string   // the name of that field
	Arguments []*Value // of the callback

	Sequence string
	Position uint64
	Value    string
	Restored bool // it has replaced its state by that of the position
}

// A Finding is what a check knows of the first violation beyond its message.
type Finding struct {
	Text    string  // the message for a reader who has the steps
	Earlier *Report // if not nil, Text goes on with the step that has made it
	Nodes   []int   // those that it is about; nil if that is not known
}

// Begin records that an event begins a handler. Node is nil unless its fields are its state.
func (r *Recording) Begin(id int, event uint64, node any) {
	if node != nil {
		r.Read(id, node)
	}
	r.Handlers = append(r.Handlers, Handler{Node: id, First: event, Last: event, Before: r.States[id], After: r.States[id]})
	r.handling, r.Afterword = true, ""
}

// Continue is Begin for a process that goes on with its next message at once, after an event.
func (r *Recording) Continue(id int, event uint64) {
	r.Begin(id, event, nil)
	r.Handlers[len(r.Handlers)-1].Continues = true
}

// Enter records that the code of the running handler begins.
func (r *Recording) Enter() {
	if r.handling {
		r.Handlers[len(r.Handlers)-1].Entered = true
	}
}

// Print records what has been printed since the last call, by the running handler if there is one.
func (r *Recording) Print(text string) {
	if r.handling {
		r.Handlers[len(r.Handlers)-1].Printed += text
	} else {
		r.Afterword += text
	}
}

// End records that the running handler, if there is one, has ended after an event, with the latest state of its node.
func (r *Recording) End(event uint64) {
	if r.handling {
		h := &r.Handlers[len(r.Handlers)-1]
		h.Last, h.After = event, r.States[h.Node]
	}
	r.handling = false
}

// Read makes the fields of a node its latest state.
func (r *Recording) Read(id int, node any) {
	r.States[id] = r.reader.state(uint64(id), node, r.States[id])
	r.Partial = r.Partial || r.reader.partial
}

// ReadLast is Read at the end of the run, when a large state is worth reading whole.
func (r *Recording) ReadLast(id int, node any) {
	r.reader.ended = true
	r.Read(id, node)
}

// Adopt makes the sketch of a node its latest state.
func (r *Recording) Adopt(id int, s Sketch) { r.States[id] = stateOf(s.Parts, r.States[id]) }

// WrongClock records that the running handler has read a time.Time or a time.Duration that is not the true time.
func (r *Recording) WrongClock(reading any) {
	if r.handling && r.Handlers[len(r.Handlers)-1].Clock == "" {
		r.Handlers[len(r.Handlers)-1].Clock = timeValue(reading, nil).text
	}
}

// AddReport records a report of a replica.
func (r *Recording) AddReport(report *Report) {
	report.Handled = r.handling
	r.Reports = append(r.Reports, report)
}
