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
			names: names, types: make(map[reflect.Type]*typeInfo), nodes: make(map[pointer]uint64),
			objectsOf: make(map[uint64]objects),
		},
		names: names,
	}
}

// Name returns what the scenario calls a server or a client, such as "broker". Outside of a recorded run it returns
// a text such as "node 1".
func Name[ID ~uint64](env Env, node ID) string {
	r := recordingOf(env)
	if r == nil {
		return fmt.Sprintf("node %v", node)
	}
	return r.names(uint64(node))
}

// NamesOf is [Name] for several servers.
func NamesOf[ID ~uint64](env Env, nodes []ID) []string {
	names := make([]string, len(nodes))
	for i, node := range nodes {
		names[i] = Name(env, node)
	}
	return names
}

// CaptionWith makes caption describe the messages of a recorded run. It is for texts that a String method can't give,
// because they name a server or decode what another package carries. A run has one caption, the last that was set.
func CaptionWith(env Env, caption Caption) {
	r := recordingOf(env)
	if r != nil {
		r.caption = caption
	}
}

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

func recordingOf(env Env) *Recording {
	if simulated, ok := env.(interface{ easel() *Easel }); ok {
		return simulated.easel().recording
	}
	return nil
}
