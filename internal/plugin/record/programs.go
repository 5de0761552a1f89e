package record

import (
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim/choice"
)

// ProgramEnded is the note that a program gets in the trace when it exits with status 0.
const ProgramEnded = "the program has ended"

// A MissingFile is one that a program has looked for in vain, which is no event.
type MissingFile struct {
	Node         engine.NodeID
	Path         string
	At           time.Duration
	After, Cause uint64 // the last event before it, and the one that the node was handling
}

// NoteChoice says which choice has caused the event of a fault that a program has offered, or of a pause.
func (r *Recorder) NoteChoice(event uint64, key choice.Key) { r.Facts.Add(event, key) }

// EventOfChoice returns the event for which [Recorder.NoteChoice] has noted a choice, or 0.
func (r *Recorder) EventOfChoice(key choice.Key) uint64 {
	for _, e := range r.Trace().Events {
		if e.Kind == engine.FaultEvent && r.Facts.ByEvent[e.ID] == key {
			return e.ID
		}
	}
	return 0
}
