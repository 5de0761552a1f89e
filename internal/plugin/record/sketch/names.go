package sketch

import (
	"fmt"
	"reflect"
)

// Names returns the name of the server or client at an address.
type Names func(node uint64) string

// A Caption returns the text of a message or an operation in the trace, or "" to leave that to its String method.
type Caption func(v any, name Names) string

// NewRecording returns the empty recording of a run whose servers have these names.
func NewRecording(names Names) *Recording {
	return &Recording{
		Drawn: make(map[int]bool), Summarized: make(map[int]bool), States: make(map[int]*Value), Notes: make(map[uint64]string),
		Values: make(map[uint64]*Value), Kinds: make(map[uint64]string), Stacks: make(map[uint64][]Call),
		reader: reader{
			names: names, types: make(map[reflect.Type]*typeInfo), latest: make(map[reflect.Type]*Value), nodes: make(map[pointer]uint64),
			objectsOf: make(map[uint64]objects),
		},
		names: names,
	}
}

// Name returns the name of the server or client at an address.
func (r *Recording) Name(node uint64) string { return r.names(node) }

// SetCaption replaces the caption of the run.
func (r *Recording) SetCaption(caption Caption) { r.caption = caption }

// Caption returns the text that the run's caption has for a value, or "". The recording may be nil.
func (r *Recording) Caption(v any) string {
	if r == nil || r.caption == nil {
		return ""
	}
	return r.caption(v, r.names)
}

// Result returns the text of a message with the result of an operation on a store, which does not say what the
// operation was.
func Result(value string, found, applied bool) string {
	switch {
	case found:
		return fmt.Sprintf("the value is %q", value)
	case applied:
		return "applied"
	default:
		return "done, no value"
	}
}
