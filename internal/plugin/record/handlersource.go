package record

import (
	"encoding/binary"
	"runtime"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/plugin/record/sketch"
)

// This file leads from a recorded run into the code of its nodes.

// recordStack records the lines of the user's code from which the running handler has made an event.
func (r *Recorder) recordStack(event uint64) {
	if r.Handling() == nil || r.Handling().HasKernel() {
		return
	}
	stack := callstack.Callers(1)
	var key []byte
	for _, pc := range stack {
		key = binary.LittleEndian.AppendUint64(key, uint64(pc))
	}
	calls, known := r.stacks[string(key)]
	if !known {
		calls = userCalls(callstack.Frames(stack))
		if r.stacks == nil {
			r.stacks = make(map[string][]sketch.Call)
		}
		r.stacks[string(key)] = calls
	}
	if calls != nil {
		r.Sketches.Stacks[event] = calls
	}
}

// userCalls returns the innermost calls of a handler that are neither in Seedbed nor in the standard library.
func userCalls(stack []runtime.Frame) (calls []sketch.Call) {
	const most = 4 // a library and its adapter have several between the decision and its message
	library := callstack.Library(stack)
	end := slices.IndexFunc(stack, callstack.CallsHandler)
	if end >= 0 {
		stack = stack[:end]
	}
	for _, f := range stack {
		ofDisk := strings.HasPrefix(f.Function, module.Path+"/storage.")
		if !callstack.InLibrary(f.File, library) && !callstack.IsSeedbed(f) && !ofDisk && len(calls) < most {
			calls = append(calls, sketch.Call{File: f.File, Line: f.Line})
		}
	}
	return calls
}

// RecordOutput records what has been printed since the last call.
func (r *Recorder) RecordOutput() { r.Sketches.Print(r.Output.Take()) }
