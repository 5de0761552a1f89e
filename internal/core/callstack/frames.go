// Package callstack takes the stacks of simulated code, and tells its frames from those of the simulation and of the
// standard library.
package callstack

import (
	"fmt"
	"path"
	"path/filepath"
	"reflect"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"

	"seedbed.example/internal/base/module"
)

// PanicFunction returns the function at the top of frames. Violations by panics
// in the same function are of the same kind.
func PanicFunction(frames string) string {
	first, _, _ := strings.Cut(frames, "\n")
	return strings.TrimSpace(first)
}

// Callers returns the stack of its caller without the innermost skip frames.
func Callers(skip int) []uintptr {
	stack := make([]uintptr, 100)
	return stack[:runtime.Callers(2+skip, stack)]
}

// OfHandler formats the part of a stack that belongs to a handler. If there
// was a panic, it starts where that happened. It omits directories, which differ
// from machine to machine.
func OfHandler(stack []uintptr) string { return Format(withoutWatchers(Frames(stack))) }

func Frames(stack []uintptr) (all []runtime.Frame) {
	for frames, more := runtime.CallersFrames(stack), true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		all = append(all, frame)
	}
	return all
}

// Format is [OfHandler] for a stack that may be of another process.
func Format(all []runtime.Frame) string {
	if i := slices.IndexFunc(all, func(f runtime.Frame) bool { return f.Function == "runtime.gopanic" }); i >= 0 {
		all = all[i:] // skip the functions that recover
	}
	for passesPanicOn(all) {
		all = all[2:]
	}
	if i := slices.IndexFunc(all, CallsHandler); i >= 0 {
		all = all[:i]
	}
	var lines []string
	for _, f := range all {
		if strings.HasPrefix(f.Function, facePrefix) && !strings.HasSuffix(f.File, "_test.go") { // it only passes calls on
			continue
		}
		if !strings.HasPrefix(f.Function, "runtime.") && f.Function != "runtime/seedbed.main" &&
			!strings.Contains(f.Function, "internal/realcode/machine.") {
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

// CallsHandler reports whether a frame is a function of the engine that calls
// handlers.
func CallsHandler(f runtime.Frame) bool {
	name, ours := strings.CutPrefix(f.Function, enginePrefix)
	return ours && slices.ContainsFunc(handlerCallers, func(d string) bool { return strings.HasPrefix(name, d) })
}

// These are the prefixes of the names of the functions in the engine, and in its face.
var (
	enginePrefix = module.Path + "/internal/core/engine."
	facePrefix   = module.Path + "/sim."
)

// simulation has those of all packages whose functions stand between a handler and the engine.
var simulation = []string{
	enginePrefix, facePrefix, module.Path + "/internal/core/callstack.", module.Path + "/internal/plugin/conduct.",
	module.Path + "/internal/realcode/host.", module.Path + "/internal/plugin/record.", module.Path + "/internal/plugin/watch.",
	module.Path + "/internal/plugin/life.", module.Path + "/internal/plugin/versions.", module.Path + "/internal/plugin/connections.",
}

// inSimulation reports whether a frame belongs to one of those packages, or to the runtime of machines.
func inSimulation(f runtime.Frame) bool {
	hasPrefix := func(prefix string) bool { return strings.HasPrefix(f.Function, prefix) }
	return slices.ContainsFunc(simulation, hasPrefix) || strings.Contains(f.Function, "internal/realcode/machine.")
}

// OfCaller is like [OfHandler], but begins with the code that has called into the simulation.
func OfCaller(stack []uintptr) string {
	frames := withoutWatchers(Frames(stack))
	for len(frames) > 0 && inSimulation(frames[0]) {
		frames = frames[1:]
	}
	return Format(frames)
}

// handlerCallers are prefixes of the names of the functions that call handlers.
var handlerCallers = []string{"(*World).deliver", "(*World).fire", "(*World).boot", "(*World).run", "(*World).RunFunction", "(*World).CatchPanic", "newProcess"}

// OwnLine returns the first line of a stack that is not in the standard library, such as "store.go:47".
func OwnLine(stack []uintptr) string { return OwnLineOf(Frames(stack)) }

// Library returns the directory of the standard library in a stack.
func Library(all []runtime.Frame) (library string) {
	for _, f := range all {
		if strings.HasPrefix(f.Function, "runtime.") { // as the last one, runtime.goexit
			library, _, _ = strings.Cut(f.File, "runtime/")
		}
	}
	return library
}

func OwnLineOf(all []runtime.Frame) string {
	library := Library(all)
	for _, f := range all {
		if IsOwn(f, library) {
			return fmt.Sprintf("%s:%d", filepath.Base(f.File), f.Line)
		}
	}
	return "an unknown place"
}

// IsOwn reports whether a frame belongs neither to the standard library nor to the simulation.
func IsOwn(f runtime.Frame, library string) bool {
	return !InLibrary(f.File, library) && filepath.Base(f.File) != "_cgo_gotypes.go" &&
		!inSimulation(f)
}

// InLibrary reports whether a file belongs to the standard library, which is in a directory. With -trimpath there is
// none, and files begin with the paths of their packages.
func InLibrary(file, directory string) bool {
	if directory != "" {
		return strings.HasPrefix(file, directory)
	}
	if info, ok := debug.ReadBuildInfo(); ok && strings.HasPrefix(file, info.Main.Path+"/") {
		return false
	}
	first, _, _ := strings.Cut(file, "/")
	return !strings.Contains(first, ".")
}

// IsSeedbed reports whether a frame belongs to the engine, to the workloads or to a bundled protocol.
func IsSeedbed(f runtime.Frame) bool {
	if strings.HasSuffix(f.File, "_test.go") {
		return false
	}
	for _, directory := range []string{"sim.", "sim/", "scenarios", "protocols/", "internal/"} {
		if strings.HasPrefix(f.Function, module.Path+"/"+directory) {
			return true
		}
	}
	return false
}

// withoutWatchers returns a stack as it is in a run that is not recorded.
func withoutWatchers(stack []runtime.Frame) (own []runtime.Frame) {
	for _, f := range stack {
		if !strings.HasPrefix(f.Function, module.Path+"/internal/plugin/record.callback.call") {
			own = append(own, f)
			continue
		}
		for len(own) > 0 && strings.HasPrefix(own[len(own)-1].Function, "reflect.") {
			own = own[:len(own)-1]
		}
	}
	return own
}

// functionNames has the results of functionName, by the address of the code.
var functionNames sync.Map

// FunctionName returns the name of a function or method, or of the one around a function literal. Saved steps have it, so
// it leaves out all that depends on inlining.
func FunctionName(f any) string {
	//seedbed:allow only the name at that address is used
	code := reflect.ValueOf(f).Pointer()
	if name, ok := functionNames.Load(code); ok { //seedbed:allow it only saves time
		return name.(string)
	}
	full := strings.TrimSuffix(runtime.FuncForPC(code).Name(), "-fm")
	full = strings.ReplaceAll(ShortName(full), "[...]", "")
	name := ""
	for _, part := range slices.Backward(strings.Split(full, ".")) {
		name, _, _ = strings.Cut(part, "-range")
		withoutNumber := strings.TrimRight(name, "0123456789")
		if withoutNumber != "" && withoutNumber != "func" {
			break
		}
	}
	functionNames.Store(code, name) //seedbed:allow it only saves time
	return name
}
