package callstack

import (
	"encoding/binary"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// Locations has the descriptions of call stacks, by their program counters. Describing a stack costs several times as
// much as taking it, and a program makes most of its system calls from a few.
type Locations map[string]location

// A location is a result of [DescribeCallers].
type location struct{ in, lines string }

// Where is the field Where of an operation of the current goroutine. Reach tells apart operations with one stack.
func (known *Locations) Where(reach int) func() (in, exact string) {
	var in, exact string
	return func() (string, string) {
		if exact == "" {
			here := known.current()
			in, exact = here.in, strconv.Itoa(reach)+here.lines
		}
		return in, exact
	}
}

func (known *Locations) current() location {
	const depth = 100
	var counters [depth]uintptr
	stack := counters[:runtime.Callers(2, counters[:])]
	key := make([]byte, 0, 8*depth)
	for _, pc := range stack {
		key = binary.LittleEndian.AppendUint64(key, uint64(pc))
	}
	here, ok := (*known)[string(key)]
	if ok {
		return here
	}
	if *known == nil {
		*known = make(Locations)
	}
	here.in, here.lines = DescribeCallers(OwnStack())
	(*known)[string(key)] = here
	return here
}

// OwnStack returns the stack of the current goroutine.
func OwnStack() []runtime.Frame { return Frames(Callers(1)) }

// DescribeCallers returns the innermost functions of a stack that tell a reader where it is, and all its lines.
func DescribeCallers(stack []runtime.Frame) (in, lines string) {
	const most = 3
	library := Library(stack)
	if i := slices.IndexFunc(stack, CallsHandler); i >= 0 {
		stack = stack[:i]
	}
	asks := func(f runtime.Frame) bool { return f.Function == enginePrefix+"(*World).Tell" }
	stack = stack[slices.IndexFunc(stack, asks)+1:] // without the functions that want to know
	var own, standard []string
	var all []byte
	for _, f := range stack {
		name := ShortName(f.Function)
		pkg, _, _ := strings.Cut(name, ".")
		switch {
		case pkg == "runtime" || f.Function == "runtime/seedbed.main" || inSimulation(f):
			continue
		case !InLibrary(f.File, library):
			own = append(own, name)
		case !slices.Contains([]string{"syscall", "unix", "poll", "os", "net"}, pkg):
			standard = append(standard, name)
		}
		all = strconv.AppendInt(append(all, f.Function...), int64(f.Line), 10)
	}
	if len(own) == 0 { // as in the goroutines of an HTTP server
		own = standard
	}
	return strings.Join(own[:min(len(own), most)], " < "), string(all)
}

// ShortName returns the name of a function without the directories of its package.
func ShortName(function string) string { return function[strings.LastIndexByte(function, '/')+1:] }
