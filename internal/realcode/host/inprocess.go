//go:build linux && (amd64 || arm64)

//seedbed:allow the programs of machines change nothing outside, and their goroutines run in the order of choices

package host

import (
	"flag"
	"fmt"
	"os"
	"runtime"
	"sync"
	"syscall"
	"time"

	"seedbed.example/internal/core/callstack"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/realcode/linux"
	"seedbed.example/internal/realcode/machine"
)

// inProcess is a program whose goroutines are in this process.
type inProcess struct {
	*linuxProgram
	goroutines *machine.Program
	calls      []*linux.Call // that are over and can be used again
	begun      bool
}

func newProgram(a *actor) program {
	p := &inProcess{linuxProgram: bootKernel(a, a.command())}
	p.goroutines = machine.Start(p.draw(), p)
	p.running = machineRunner{p.goroutines}
	p.checkInitialReads()
	return p
}

// A machineRunner is the [runner] of such a program. The kernel calls it in the goroutine that has made a system call.
type machineRunner struct{ *machine.Program }

func (machineRunner) Sleep(d time.Duration) { machine.Sleep(int64(d)) }

func (machineRunner) Block(w *linux.Waiter) {
	w.Goroutine = machine.Current()
	machine.Block()
}

func (machineRunner) Wake(w *linux.Waiter) { machine.Wake(w.Goroutine.(machine.Goroutine)) }

// forgetHost gives the program the name and the environment that a binary would have on its machine.
func (p *inProcess) forgetHost() {
	c := p.command()
	if c == nil {
		c = new(Command)
		if len(os.Args) > 1 {
			c.Args = machine.WithoutTestFlags(os.Args)[1:]
		}
	}
	os.Args = append([]string{p.Name}, c.Args...)
	flag.CommandLine.Init(p.Name, flag.CommandLine.ErrorHandling())
	p.goroutines.SetEnvironment(c.environment(p.Name))
	p.connectSDK()
}

// call implements program. For a machine it is the whole program, which ends when f returns.
func (p *inProcess) call(f func()) {
	p.done.Store(false)
	p.left.Store(false)
	first := !p.begun
	p.begun = true
	p.goroutines.Go(func() {
		defer func() { p.left.Store(!p.done.Load()) }()
		if first {
			new(sync.Once).Do(p.forgetHost) // which has no scheduling points, so runs don't depend on what was set
		}
		f()
		if p.Process == nil {
			syscall.Exit(0)
		}
		p.done.Store(true)
	})
	p.step("start")
	if p.Process == nil {
		return
	}
	for !p.done.Load() {
		p.Process.Park("Run", 0)
	}
	machine.Restore()
}

// inside calls f in a goroutine of the program. If the machine crashes at this moment, the handler
// of the actor is interrupted.
func (p *inProcess) inside(f func()) {
	finished := false
	defer func() {
		thrown := recover()
		switch {
		case finished:
			return
		case p.Interrupted():
			thrown = engine.Interruption{Actor: p.Actor} // also after runtime.Goexit
		default:
			thrown = engine.Panic{Value: thrown, Stack: callstack.Callers(0)}
		}
		p.thrown = thrown
		machine.Leave()
	}()
	f()
	finished = true
}

// isPoint reports whether a system call is a scheduling point. Some are not: packages os and syscall make them
// while they hold a lock that all machines share, which would stay locked if the machine crashed then.
func isPoint(c [8]uintptr) bool {
	return c[0] != syscall.SYS_MUNMAP && !(c[0] == syscall.SYS_WRITE && c[1] <= 2)
}

// Call implements [machine.System].
func (p *inProcess) Call(c [8]uintptr) (result, errno uintptr) {
	if isPoint(c) {
		machine.Point()
	}
	if p.keepsMapping(c) {
		return 0, 0
	}
	p.inside(func() {
		call := p.newCall()
		call.Number, call.Args = c[0], [6]uintptr(c[1:7])
		for i := range call.OnStack {
			call.OnStack[i] = c[7]&(2<<i) != 0
		}
		if isTestLog(call) {
			p.testLog = append(p.testLog, call.Written()...)
			result = call.Args[2]
		} else {
			answer, e := p.answer(p.kernel, call)
			result, errno = answer, uintptr(e)
		}
		p.calls = append(p.calls, call)
	})
	return result, errno
}

// keepsMapping reports whether a call unmaps memory of the test, which stays mapped for the other programs. It ends the
// run if the call would change such a mapping in another way.
func (p *inProcess) keepsMapping(c [8]uintptr) bool {
	number := c[0]
	if number != syscall.SYS_MUNMAP && number != syscall.SYS_MREMAP && number != syscall.SYS_MPROTECT &&
		(number != syscall.SYS_MMAP || c[4]&syscall.MAP_FIXED == 0) {
		return false
	}
	name := machine.MappedByTest(c[1], c[2])
	if name != "" && number != syscall.SYS_MUNMAP {
		p.Shares("changes a mapping of the test", "remaps or protects "+name)
		machine.Leave()
	}
	return name != ""
}

// wakeUp lets the program run at once if it has a runnable goroutine.
func (p *inProcess) wakeUp() {
	if p.goroutines.Runnable() {
		p.alarm.FireSoon()
	}
}

// newCall returns a call to fill in.
func (p *inProcess) newCall() *linux.Call {
	n := len(p.calls) - 1
	if n < 0 {
		return &linux.Call{StackTop: machine.StackTop}
	}
	call := p.calls[n]
	p.calls = p.calls[:n]
	return call
}

// Poll implements [machine.System].
func (p *inProcess) Poll(operation, fd, mode int, delay int64) (result int) {
	p.inside(func() { result = p.kernel.Poll(byte(operation), fd, mode, delay) })
	return result
}

// Exit implements [machine.System].
func (p *inProcess) Exit(code int, panicked any) {
	code &= 0xff // as Linux reports it
	p.inside(func() {
		p.endOutput()
		_, ofRuntime := panicked.(runtime.Error)
		switch {
		case panicked == nil && p.Process != nil:
			p.thrown = engine.Panic{Value: fmt.Sprintf("a function passed to Process.Run has called os.Exit(%d): return instead", code), Stack: callstack.Callers(0)}
		case panicked != nil && !p.mayPanic(fmt.Sprint(panicked), ofRuntime):
			p.thrown = engine.Panic{Value: panicked, Stack: callstack.Callers(0)}
		case panicked != nil:
			p.excusePanic(panicked, callstack.OfHandler(callstack.Callers(1)))
		default:
			p.exit(code)
		}
	})
	machine.Leave()
}

// Recovered implements [machine.System].
func (p *inProcess) Recovered(text string, ofRuntime bool) {
	p.recovered(text, ofRuntime, callstack.OfHandler(callstack.Callers(1)))
}

// MayPause implements [machine.System].
func (p *inProcess) MayPause(long int64) bool {
	if p.host.Trace() != nil {
		p.Paused(long, callstack.Frames(callstack.Callers(1)))
	}
	return true
}

// Unsupported implements [machine.System].
func (p *inProcess) Unsupported(what string) {
	stack := callstack.Callers(1)
	p.host.Unsupported(what, "%s %s, which no simulated machine can: %s\n%s", p.Name, what, callstack.OwnLine(stack), callstack.OfHandler(stack))
	machine.Leave()
}

// Endless implements [machine.System].
func (p *inProcess) Endless(what string, stack []runtime.Frame) {
	p.reportEndless(what, stack)
	machine.Leave()
}

// Shares implements [machine.System].
func (p *inProcess) Shares(kind, what string) {
	stack := callstack.Callers(1)
	p.host.Unsupported(kind, "%s %s.\n%s\n%s", p.Name, what, machine.Advice, callstack.OfHandler(stack))
}
