package sim

import (
	"encoding/binary"
	"runtime"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/sketch"
)

// This file leads from a recorded run into the code of its nodes.

// recordStack records the lines of the user's code from which the running handler has made an event.
func (w *World) recordStack(event uint64) {
	if w.handling == nil || w.handling.program != nil {
		return
	}
	stack := callers(1)
	var key []byte
	for _, pc := range stack {
		key = binary.LittleEndian.AppendUint64(key, uint64(pc))
	}
	calls, known := w.stacks[string(key)]
	if !known {
		calls = userCalls(framesOf(stack))
		if w.stacks == nil {
			w.stacks = make(map[string][]sketch.Call)
		}
		w.stacks[string(key)] = calls
	}
	if calls != nil {
		w.sketches.Stacks[event] = calls
	}
}

// userCalls returns the innermost calls of a handler that are neither in Seedbed nor in the standard library.
func userCalls(stack []runtime.Frame) (calls []sketch.Call) {
	const most = 4 // a library and its adapter have several between the decision and its message
	library := libraryOf(stack)
	end := slices.IndexFunc(stack, callsHandler)
	if end >= 0 {
		stack = stack[:end]
	}
	for _, f := range stack {
		ofDisk := strings.HasPrefix(f.Function, module.Path+"/storage.")
		if !inLibrary(f.File, library) && !isSeedbed(f) && !ofDisk && len(calls) < most {
			calls = append(calls, sketch.Call{File: f.File, Line: f.Line})
		}
	}
	return calls
}

// recordOutput records what has been printed since the last call.
func (w *World) recordOutput() { w.sketches.Print(w.surroundings.Output.Take()) }

// breaks is called just before the code of a handler, and reports whether a debugger is to stop there. It does so once.
func (w *World) breaks() bool {
	if w.trace != nil {
		w.sketches.Enter()
	}
	if w.surroundings.BreakAt == 0 || len(w.sketches.Handlers) != w.surroundings.BreakAt {
		return false
	}
	w.surroundings.BreakAt = 0
	return true
}
