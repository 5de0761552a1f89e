//go:build linux && (amd64 || arm64)

package host

import (
	"errors"
	"fmt"
	"runtime"
	"slices"
	"time"

	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/realcode/linux"
)

// This file reports programs that do something without end. The runtime notices most of them: see seedbed_endless.go.txt.

// The limits are on what a program holds, and on what it does in a short time. Over minutes, a correct one may write any amount.
const (
	mostBytes  = 512 << 20 // in its files, since a simulated disk is in the memory of this process; or written to them in a window
	mostPrints = 300_000   // to its standard output and error in a window, which a loop that sleeps a little may do for ever
	window     = 10 * time.Second
)

// A throughput counts what a program has written in the current window.
type throughput struct {
	began         time.Duration
	bytes, prints int
}

const standardError = 2 // its descriptor

var errEndless = errors.New("it was ended at a limit")

// countWritten ends the run if a call has been a write too many.
func (p *linuxProgram) countWritten(k *linux.Kernel, call *linux.Call, bytes int) {
	recent := &p.throughput
	if p.host.Now()-recent.began >= window {
		*recent = throughput{began: p.host.Now()}
	}
	switch descriptor := call.Int(0); {
	case p.host.endless != "":
	case k.IsFile(descriptor):
		recent.bytes += bytes
		if recent.bytes > mostBytes || p.holdsTooMuch(bytes) {
			p.endAtLimit("writes more than 512 MiB to files", call)
		}
	case descriptor <= standardError && p.piped == nil:
		recent.prints++
		if recent.prints > mostPrints {
			p.endAtLimit("prints more than 300,000 times", call)
		}
	}
}

// holdsTooMuch is called after a write of some bytes. Files that the program was given, and space that it has only reserved,
// are no sign of a loop, so it must have written as much itself.
func (p *linuxProgram) holdsTooMuch(bytes int) bool {
	p.written += bytes
	return p.written > mostBytes && p.SimulatedDisk().Used().Blocks*simdisk.BlockSize > mostBytes
}

// endAtLimit ends the program in a call.
func (p *linuxProgram) endAtLimit(what string, call *linux.Call) {
	stack := callstack.Frames(callstack.Callers(0))
	if remote, ok := call.Remote.(interface{ Stack() []runtime.Frame }); ok {
		stack = remote.Stack()
	}
	p.reportEndless(what, stack)
	p.Halt(exitError{errEndless, &p.printed}) // the run ends only after this turn, which might never end
}

// reportEndless ends the run of a program that has exceeded a limit.
func (p *linuxProgram) reportEndless(what string, stack []runtime.Frame) {
	p.endOutput()
	library := callstack.Library(stack)
	own := slices.IndexFunc(stack, func(f runtime.Frame) bool { return callstack.IsOwn(f, library) })
	place, calls := "", ""
	switch {
	case own >= 0:
		stack = stack[max(own-1, 0):] // what it has called, but not how that works
		place, calls = ", at "+callstack.OwnLineOf(stack), "\n"+callstack.Format(stack)
	case p.host.ticks.busiest != "": // a program does not wait for the result of a print
		place = ", and most timers wake " + p.host.ticks.busiest
	}
	p.host.endless = fmt.Sprintf("%s %s%s. That is beyond a limit of Seedbed, and probably has no end.%s%s",
		p.Name, what, place, calls, p.PrintedLast())
	p.host.Unsupported(what, "%s", p.host.endless)
}

// Ticking implements [machine.System].
func (p *linuxProgram) Ticking(stack []runtime.Frame) { p.host.noteTicks(p.Name, stack) }
