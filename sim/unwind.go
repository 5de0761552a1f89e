package sim

import (
	"fmt"
	"path"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
)

// ending is the reason for which a handler is interrupted.
type ending uint8

const (
	running ending = iota // it is not interrupted
	crashed               // a planned crash
	halted                // its own call of Halt
	stopped               // it exceeded callLimit; this is already reported
	killed                // the process crashed while it was blocked
)

// interrupted is the panic value that unwinds an interrupted handler.
type interrupted struct{ a *actor }

// leave interrupts the running handler. Its deferred functions run, but their
// calls of the Env have no effect: each ends in leave again.
func (a *actor) leave(how ending) {
	a.ending, a.calls = how, callLimit
	if a.body != nil {
		runtime.Goexit() // ends the coroutine; unlike a panic, it cannot be recovered
	}
	panic(interrupted{a})
}

// settle carries out the crash or halt for which a handler was interrupted.
func (a *actor) settle() {
	if a.world.trace != nil {
		a.recordEnd(false)
	}
	switch a.ending {
	case crashed:
		a.world.cause = 0
		kill := a.planned[0].kill
		a.removePlanned(0)
		if kill {
			a.kill(a.crashAt)
		} else {
			a.die(a.crashAt, CrashEvent, "")
		}
	case halted:
		a.haltNow()
	}
	a.ending = running
}

// handlePanic handles a panic that has unwound a handler: the handler was
// interrupted, or its code panicked, which is a violation.
func (w *World) handlePanic(thrown any) {
	who := w.handling
	w.handling = nil
	if w.guard != nil {
		w.guard.end(w)
	}
	if stop, ok := thrown.(interrupted); ok {
		who = stop.a
	}
	if who != nil && who.ending != running {
		who.settle() // also if a deferred function panicked
		return
	}
	p, ok := thrown.(processPanic)
	if !ok {
		p = processPanic{thrown, callers(0)}
	}
	name := "the simulation"
	if who != nil {
		name = fmt.Sprintf("%s (node %v)", who.name, who.id)
	}
	frames := handlerFrames(p.stack)
	w.Violate("panic", panicFunction(frames), "%s panicked: %s\n%s%s", name, panicText(p.value), frames, who.printedLast())
	if who != nil && w.trace != nil {
		who.recordEnd(false)
	}
}

// recoveredPanic is the checker of the panics that a server has recovered. Unlike other panics they may be how the
// program is meant to work, so they have a name of their own, by which a test can ignore them.
const recoveredPanic = "recovered panic"

// panicFunction returns the function at the top of frames. Violations by panics
// in the same function are of the same kind.
func panicFunction(frames string) string {
	first, _, _ := strings.Cut(frames, "\n")
	return strings.TrimSpace(first)
}

// processPanic is a panic in a coroutine, with its stack.
type processPanic struct {
	value any
	stack []uintptr
}

// callers returns the stack of its caller without the innermost skip frames.
func callers(skip int) []uintptr {
	stack := make([]uintptr, 100)
	return stack[:runtime.Callers(2+skip, stack)]
}

// handlerFrames formats the part of a stack that belongs to a handler. If there
// was a panic, it starts where that happened. It omits directories, which differ
// from machine to machine.
func handlerFrames(stack []uintptr) string { return formatFrames(withoutWatchers(framesOf(stack))) }

func framesOf(stack []uintptr) (all []runtime.Frame) {
	for frames, more := runtime.CallersFrames(stack), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		all = append(all, frame)
	}
	return all
}

// formatFrames is handlerFrames for a stack that may be of another process.
func formatFrames(all []runtime.Frame) string {
	if i := slices.IndexFunc(all, func(f runtime.Frame) bool { return f.Function == "runtime.gopanic" }); i >= 0 {
		all = all[i:] // skip the functions that recover
	}
	for passesPanicOn(all) {
		all = all[2:]
	}
	if i := slices.IndexFunc(all, callsHandler); i >= 0 {
		all = all[:i]
	}
	var lines []string
	for _, f := range all {
		if !strings.HasPrefix(f.Function, "runtime.") && f.Function != "runtime/seedbed.main" &&
			!strings.Contains(f.Function, "internal/guest/machine.") {
			place := strings.TrimSuffix(fmt.Sprintf("%s:%d", filepath.Base(f.File), f.Line), ":0") // of a native program
			lines = append(lines, fmt.Sprintf("  %s\n    %s", f.Function, place))
		}
	}
	return strings.Join(lines, "\n")
}

// passesPanicOn reports whether a stack begins with the panic of a deferred function of package sync, which has recovered
// that of its user. Only the file tells, since such a function is named after the one into which it is inlined.
func passesPanicOn(stack []runtime.Frame) bool {
	if len(stack) < 3 || stack[0].Function != "runtime.gopanic" || stack[2].Function != "runtime.gopanic" {
		return false
	}
	return path.Base(path.Dir(stack[1].File)) == "sync"
}

// callsHandler reports whether a frame is a function of the engine that calls
// handlers.
func callsHandler(f runtime.Frame) bool {
	name, ours := strings.CutPrefix(f.Function, engine)
	return ours && slices.ContainsFunc(handlerCallers, func(d string) bool { return strings.HasPrefix(name, d) })
}

// engine is the prefix of the names of this package's functions.
var engine = reflect.TypeFor[World]().PkgPath() + "."

// handlerCallers are prefixes of the names of the functions that call handlers.
var handlerCallers = []string{"(*World).deliver", "(*World).fire", "(*World).boot", "(*World).run", "(*World).callAfterEach", "(*World).CatchPanic", "newProcess"}

// ownLine returns the first line of a stack that is not in the standard library, such as "store.go:47".
func ownLine(stack []uintptr) string { return ownLineOf(framesOf(stack)) }

// libraryOf returns the directory of the standard library in a stack.
func libraryOf(all []runtime.Frame) (library string) {
	for _, f := range all {
		if strings.HasPrefix(f.Function, "runtime.") { // as the last one, runtime.goexit
			library, _, _ = strings.Cut(f.File, "runtime/")
		}
	}
	return library
}

func ownLineOf(all []runtime.Frame) string {
	library := libraryOf(all)
	for _, f := range all {
		if isOwn(f, library) {
			return fmt.Sprintf("%s:%d", filepath.Base(f.File), f.Line)
		}
	}
	return "an unknown place"
}

// isOwn reports whether a frame belongs neither to the standard library nor to the simulation.
func isOwn(f runtime.Frame, library string) bool {
	return !inLibrary(f.File, library) && filepath.Base(f.File) != "_cgo_gotypes.go" &&
		!strings.HasPrefix(f.Function, engine) && !strings.Contains(f.Function, "internal/guest/machine.")
}

// inLibrary reports whether a file belongs to the standard library, which is in a directory. With -trimpath there is
// none, and files begin with the paths of their packages.
func inLibrary(file, directory string) bool {
	if directory != "" {
		return strings.HasPrefix(file, directory)
	}
	if info, ok := debug.ReadBuildInfo(); ok && strings.HasPrefix(file, info.Main.Path+"/") {
		return false
	}
	first, _, _ := strings.Cut(file, "/")
	return !strings.Contains(first, ".")
}
