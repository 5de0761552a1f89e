// Package machine runs Go programs in a simulation.
//
// The goroutines of a [Program] run only in [Program.Run], one at a time, in an order that depends on
// a seed. Its clock is the one that Run sets, and its [System] answers its system calls. The
// program itself is not changed, but the Go runtime is: see package overlay.
package machine

import (
	"runtime"
	"slices"
	"unsafe"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/core/callstack"
)

// A System is what a program runs on. Its methods are called in a goroutine of the program, which
// may call [Sleep], [Block] and [Leave].
type System interface {
	// Call answers a system call. The first element is its number, and the next six are its
	// arguments. The last one has a bit for each argument that is the distance of an address from
	// [StackTop].
	Call(c [8]uintptr) (result, errno uintptr)
	// Poll does an operation of the runtime's poller.
	Poll(operation, fd, mode int, delay int64) int
	// Exit ends the program. If it has panicked, panicked is not nil, and a [runtime.Error] if that was the cause. Exit
	// must call [Leave].
	Exit(code int, panicked any)
	// Recovered is called when a server recovers a panic that has ended the handler of a request. The frames that
	// panicked are still on the stack.
	Recovered(text string, ofRuntime bool)
	// Encrypted is called before crypto/tls sends a record. Tag is its last 16 bytes, and plaintext is empty unless the
	// record has data of the application. Both are valid only during the call.
	Encrypted(tag, plaintext []byte)
	// Rare returns for how many nanoseconds a goroutine pauses at a pass of a call site, counted from 1: see [Turn].
	Rare(site, pass uint64) int64
	// MayPause is called before a goroutine makes a pause. If it returns false, there is none. Long is what Rare has
	// returned, or 0 for the pause of the Turn.
	MayPause(long int64) bool
	// Unsupported is called when the program does what no simulated machine can, such as "calls C
	// code". It must call [Leave].
	Unsupported(what string)
	// Endless is called when the program exceeds a limit, and so probably does something without end. What continues a
	// sentence that begins with the program. It must call [Leave].
	Endless(what string, stack []runtime.Frame)
	// Ticking is called for one in [TicksPerSample] of the moments at which timers wake goroutines, with the stack of one.
	// It is the only method that is called outside of the program.
	Ticking(stack []runtime.Frame)
	// Shares is called when the program needs something that it would share with the test or other programs. Kind is
	// a few words, and what continues a sentence that begins with the program.
	Shares(kind, what string)
}

// TicksPerSample is sbRoundsPerSample of the runtime.
const TicksPerSample = 256

// A Program is a running program.
type Program struct {
	system    System
	bubble    unsafe.Pointer
	started   uint64 // calls of Go
	variables *image // its package variables, while they are not in place
	next      int64  // when its next timer is due, 0 if there is none
	godebug   string // its value of GODEBUG
}

// running is the program that runs now.
var running *Program

// toolchain are the functions of the changed Go runtime, and those that it calls. Package runtime
// has the same type.
var toolchain struct {
	call  func(c [8]uintptr) (result, errno uintptr)
	poll  func(operation, fd, mode int, delay int64) int
	exit  func(code int, panicked any)
	wrong func(what string)
	stray func()
	pause func(long int64) bool

	rare func(site, pass uint64) int64
	own  [4]string

	create   func(seed uint64) unsafe.Pointer
	spawn    func(machine unsafe.Pointer, f func(), id uint64)
	idle     func(machine unsafe.Pointer, now int64) bool
	run      func(machine unsafe.Pointer, now, wall int64, point uint64, pause int64) (next int64, points uint64)
	sites    func(machine unsafe.Pointer, oneIn, salt uint64)
	kill     func(machine unsafe.Pointer) (left int)
	sleep    func(ns int64)
	block    func()
	wake     func(goroutine unsafe.Pointer)
	self     func() unsafe.Pointer
	leave    func()
	stackTop func() uintptr
	calls    func(returns []uintptr) int

	point func()

	emptyPools func()

	memoryFunctions

	isolation isolation

	recovered func(text string, ofRuntime bool)
	encrypted func(tag, plaintext []byte)

	blocked func(machine unsafe.Pointer) []Blocked
	reads   []rawRead

	endless func(what string, stack []uintptr)
	ticking func(stack []uintptr)
}

// memoryFunctions are those of the runtime with which the variables of programs are exchanged.
type memoryFunctions struct {
	newImage  func(size uintptr, mask []byte, t *unsafe.Pointer) unsafe.Pointer
	exchange  func(save, load unsafe.Pointer, pieces []piece)
	object    func(p uintptr) (base, size uintptr)
	pointers  func(base, size uintptr, found []uintptr) []uintptr
	internals func() []uintptr
	data      func() (from, to uintptr)
	counters  func() (from, to uintptr)
}

// answerRuntime sets the functions of toolchain that the runtime calls.
func answerRuntime() {
	toolchain.call = func(c [8]uintptr) (uintptr, uintptr) { return running.system.Call(c) }
	toolchain.poll = func(operation, fd, mode int, delay int64) int { return running.system.Poll(operation, fd, mode, delay) }
	toolchain.exit = func(code int, panicked any) { running.system.Exit(code, panicked) }
	toolchain.recovered = func(text string, ofRuntime bool) { running.system.Recovered(text, ofRuntime) }
	toolchain.encrypted = func(tag, plaintext []byte) { running.system.Encrypted(tag, plaintext) }
	toolchain.endless = func(what string, stack []uintptr) { running.system.Endless(what, callstack.Frames(stack)) }
	toolchain.ticking = func(stack []uintptr) { running.system.Ticking(callstack.Frames(stack)) }
	toolchain.wrong = func(what string) { running.system.Unsupported(what) }
	toolchain.pause = func(long int64) bool { return !holdsSharedLock() && running.system.MayPause(long) }
	toolchain.rare = func(site, pass uint64) int64 { return running.system.Rare(site, pass) }
	toolchain.own = [...]string{
		module.Path + "/sim.", module.Path + "/internal/core/engine.", module.Path + "/internal/realcode/host.", module.Path + "/internal/realcode/",
	}
	toolchain.stray = func() {
		variables.missed = variables.missed || variables.credit == 0
		const what = "uses a channel of another machine"
		refuse(what, what+", or a timer, file or connection of one")
	}
	toolchain.isolation.uses = variables.uses
}

// Start returns a program without goroutines on a system, after [Require].
func Start(seed uint64, system System) *Program {
	p := &Program{system: system, variables: variables.initial(), bubble: toolchain.create(seed)}
	p.godebug = godebug.initial
	variables.programs = append(variables.programs, p)
	return p
}

// Go starts a goroutine of the program. It begins in the next [Program.Run].
func (p *Program) Go(f func()) {
	p.started++
	first := p.started == 1
	toolchain.spawn(p.bubble, func() {
		if first {
			begin()
		}
		f()
	}, p.started)
}

// begin is what a program does first.
func begin() {
	for _, r := range variables.regions {
		for _, timer := range r.timers {
			toolchain.isolation.arm(timer)
		}
	}
}

// A Turn is how the goroutines of a program run in one call of [Program.Run]. The one that has waited
// longest is next, with one exception.
type Turn struct {
	Now  int64 // the time on the monotonic clock, in nanoseconds
	Wall int64 // how much more the wall clock shows

	// The goroutine that reaches this scheduling point, counted from 1, makes a pause there.
	// Operations on channels and mutexes and system calls are scheduling points. 0 is none.
	Point uint64
	Pause int64 // in nanoseconds; if it is 0, the goroutine waits until the others are blocked

	// If OneIn is not 0, the program counts the passes of the call sites of its scheduling points. For the nth pass of
	// one in OneIn·n² sites, which Salt selects, it calls [System.Rare]. With a Salt of 0 it does so for all sites.
	// Passes after the 16th are left out.
	OneIn, Salt uint64
}

// Run lets the program run until all its goroutines are blocked. It returns when the program needs its
// next turn on the monotonic clock, 0 if it has no timer, and how many scheduling points the
// goroutines have reached.
func (p *Program) Run(t Turn) (next int64, points uint64) {
	if toolchain.idle(p.bubble, t.Now) {
		return p.next, 0 // so its variables need not be put in place, for example when a packet only acknowledges others
	}
	running = p
	if !variables.use(p.variables) {
		p.system.Shares(needsGoroutine, "can't run, since the goroutine of "+variables.outside.restless+
			" never blocks, and would see the machine's variables")
		return 0, 0
	}
	p.applyGODEBUG()
	toolchain.sites(p.bubble, t.OneIn, t.Salt)
	p.next, points = toolchain.run(p.bubble, t.Now, t.Wall, t.Point, t.Pause)
	return p.next, points
}

// Woken reports whether, since its last call, the test or a program has made a goroutine of another program runnable,
// for example by unlocking a mutex that they share.
func Woken() bool {
	woken := toolchain.isolation.woken
	if woken {
		toolchain.isolation.woken = false
	}
	return woken
}

// Runnable reports whether the program has a goroutine that is not blocked.
func (p *Program) Runnable() bool { return p.bubble != nil && !toolchain.idle(p.bubble, 0) }

// A Blocked is a goroutine that waits. Package runtime has the same type.
type Blocked struct {
	Number  uint64 // in its program
	Reason  string // as in a traceback, such as "chan receive"
	Stack   []uintptr
	Holders []Holder // of the mutex for which it waits
}

// A Holder is a goroutine that has locked a mutex. Package runtime has the same type.
type Holder struct {
	Number uint64
	Ended  bool
	Stack  []uintptr // the innermost calls with which it has locked the mutex
}

// Blocked returns the goroutines of the program that wait, between two turns. It does not let any of them run.
func (p *Program) Blocked() []Blocked {
	if p.bubble == nil {
		return nil
	}
	return toolchain.blocked(p.bubble)
}

// Kill ends the program at once. Not even its deferred functions run.
func (p *Program) Kill() {
	if p.bubble == nil {
		return
	}
	if left := toolchain.kill(p.bubble); left > 0 {
		panic("machine: a goroutine cannot be ended")
	}
	unlock(toolchain.isolation.locks(p.bubble))
	p.bubble = nil
	variables.programs = slices.DeleteFunc(variables.programs, func(other *Program) bool { return other == p })
	variables.drop(p.variables)
}

// Sleep blocks the current goroutine of the program for some nanoseconds.
func Sleep(ns int64) { toolchain.sleep(ns) }

// Point is a scheduling point in a system call: other goroutines of the program may run first.
func Point() { toolchain.point() }

// A Goroutine is a goroutine that can be woken.
type Goroutine = unsafe.Pointer

// Current returns the current goroutine.
func Current() Goroutine { return toolchain.self() }

// Block blocks the current goroutine of the program until [Wake] is called for it.
func Block() { toolchain.block() }

// Wake lets a blocked goroutine go on, after the current one.
func Wake(g Goroutine) { toolchain.wake(g) }

// Leave makes [Program.Run] return at once. It is called by a goroutine of the program, and does not
// return.
func Leave() { toolchain.leave() }

// StackTop returns the highest address of the current goroutine's stack.
func StackTop() uintptr { return toolchain.stackTop() }
