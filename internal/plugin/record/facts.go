package record

import (
	"bytes"
	"cmp"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
)

// Facts are what reports need to know of the events of a trace, which has only sentences about them.
type Facts struct {
	ByEvent map[uint64]any
	kept    int                   // bytes of data
	renamed map[fileOfNode]string // the current names of files
}

type fileOfNode struct {
	node engine.NodeID
	name string
}

// Add adds the fact of an event. In a run without a trace, each event is 0.
func (f *Facts) Add(event uint64, fact any) {
	if event == 0 {
		return
	}
	if f.ByEvent == nil {
		f.ByEvent = make(map[uint64]any)
	}
	f.ByEvent[event] = fact
}

// Keep returns a copy of data for a fact. Once a run has kept much, that has only its beginning.
func (f *Facts) Keep(data []byte) []byte {
	const much, beginning = 8 << 20, 128
	if f.kept > much {
		data = data[:min(len(data), beginning)]
	}
	f.kept += len(data)
	return bytes.Clone(data)
}

// followRenames gives an operation of a node the current name of its file. The disk reports the one by which it was opened.
func (f *Facts) followRenames(node engine.NodeID, o *simdisk.Operation) {
	file := fileOfNode{node, o.File}
	switch {
	case o.Op == opkind.Write || o.Op == opkind.Read || o.Op == opkind.Sync || o.Op == opkind.Truncate:
		o.File = cmp.Or(f.renamed[file], o.File)
	case o.Err != nil:
	case o.Op == opkind.Rename:
		if f.renamed == nil {
			f.renamed = make(map[fileOfNode]string)
		}
		f.renamed[file] = o.To
	case o.Op == opkind.Create || o.Op == opkind.Open:
		delete(f.renamed, file)
	}
}

// DiskOperation returns what has happened in a disk event, or nil for another event.
func (r *Recorder) DiskOperation(event uint64) *simdisk.Operation {
	o, _ := r.Facts.ByEvent[event].(*simdisk.Operation)
	return o
}

// Fired describes the timer of an event of the trace.
func (r *Recorder) Fired(event uint64) Timer {
	timer, _ := r.Facts.ByEvent[event].(Timer)
	return timer
}

// A Timer is what a recorded run knows of a timer that has fired.
type Timer struct {
	// Name is the result of [engine.Timer.Name].
	Name string
	Late time.Duration // on the clock of its node, which was paused or busy
	// Literal is set if its function has no name, so that Name is that of the function around it.
	Literal bool
}

// Interruptions returns the IDs of the crash events that have come within a handler, mostly while it waited for the disk.
func (r *Recorder) Interruptions() []uint64 { return r.interruptions }
