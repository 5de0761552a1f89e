//go:build linux && (amd64 || arm64)

//seedbed:allow the programs of machines change nothing outside, and their goroutines run in the order of choices

package sim

import (
	"encoding/binary"
	"fmt"
	"sync/atomic"
	"syscall"
	"time"

	"seedbed.example/internal/guest/linux"
	"seedbed.example/internal/guest/machine"
	"seedbed.example/network/tcp"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A linuxProgram is one life of a machine: a Go program on a simulated Linux. Its goroutines run within
// the handlers of the actor, until all of them are blocked.
type linuxProgram struct {
	*actor
	kernel  *linux.Kernel
	running *machine.Program
	alarm   *timer // fires when the program's next timer is due
	random  *choice.Stream
	drawn   uint64 // number of random numbers so far
	pauses  pauses
	pause   time.Duration // of a goroutine in this turn, if there is one
	turn    atomic.Bool   // its goroutines are running; they read it too
	done    atomic.Bool   // the function of call has returned
	left    atomic.Bool   // it has ended its goroutine without returning
	failed  bool          // the disk has returned an error to it
	ended   bool          // the program has ended without an error
	thrown  any           // a panic that has to go on in the handler
	exited  error         // why the program has ended
	output  [3][]byte     // the last line of each descriptor
	printed lastLines     // of all descriptors
	orphan  bool          // it has sent a packet to a program that has ended
	calls   []*linux.Call // that are over and can be used again
}

func newProgram(a *actor) program {
	p := &linuxProgram{actor: a}
	if a.lives == nil {
		a.lives = new(lives)
	}
	a.lives.began, a.lives.ended = a.world.now, false
	p.alarm = a.newTimer(func() { p.event("timer") })
	p.random = choice.NewStream(a.world.options.Choices, "machine random", fmt.Sprintf("%s, life %d", a.name, a.incarnation))
	p.pauses.init(a)
	p.kernel = linux.New(p, int(a.id))
	p.running = machine.Start(p.draw(), p)
	return p
}

// call implements program. For a machine it is the whole program, which ends when f returns.
func (p *linuxProgram) call(f func()) {
	p.done.Store(false)
	p.left.Store(false)
	p.running.Go(func() {
		defer func() { p.left.Store(!p.done.Load()) }()
		f()
		if p.process == nil {
			syscall.Exit(0)
		}
		p.done.Store(true)
	})
	p.step("start")
	if p.process == nil {
		return
	}
	for !p.done.Load() {
		p.process.park("Run", 0)
	}
	machine.Restore()
}

// receive implements program.
func (p *linuxProgram) receive(from NodeID, packet Message) {
	p.kernel.Receive(int(from.Node()), packet)
	sender := p.world.actor(from)
	p.pauses.step = 0
	if sender.process != nil {
		p.pauses.step = sender.process.stepNumber
	}
	p.event(sender.name)
	p.pauses.step = 0
}

// event lets the program go on after something has happened, and then the process that waits for
// it.
func (p *linuxProgram) event(what string) {
	p.step(what)
	if p.process != nil && p.process.waiting == "Run" && p.done.Load() {
		p.process.woken = true
		p.process.step()
	}
}

// origin is the time on the program's monotonic clock when the world starts. It is not 0, which the
// runtime takes for "no time".
const origin = int64(time.Microsecond)

// step lets the program run until its goroutines are blocked. What says why: "start", "timer" or the
// sender of a message. When the program has ended, only its kernel answers others.
func (p *linuxProgram) step(what string) {
	if p.running != nil {
		p.run(what)
	}
	p.kernel.Flush()
}

func (p *linuxProgram) run(what string) {
	now := origin + int64(p.clock.Monotonic(p.localNow()))
	turn := machine.Turn{Now: now, Wall: p.clock.Wall(p.localNow()).UnixNano() - now}
	turn.Point, turn.Pause = p.pauses.next(what)
	p.pause = time.Duration(turn.Pause)
	p.turn.Store(true)
	next, points := p.running.Run(turn)
	p.pauses.reached(points)
	p.turn.Store(false)
	if p.thrown == nil && p.left.Load() && p.process != nil {
		p.thrown = processPanic{"a function passed to Process.Run has ended its goroutine, as t.FailNow does: return instead", nil}
	}
	if p.thrown != nil {
		p.goOn()
	}
	if p.exited != nil {
		p.lives.fail(p.world, failedExit{at: p.world.now, reason: p.exited, printed: p.printed, orphan: p.orphan})
		p.kernel.Exit()
		p.Halt(p.exited)
	}
	if p.ended {
		p.lives.ended, p.lives.failures = true, 0
		p.running.Kill()
		p.running = nil
		next = 0
	}
	if next > 0 {
		p.alarm.Reset(time.Duration(next - now))
	} else {
		p.alarm.Stop()
	}
}

// goOn lets a panic go on that has ended a call from the program.
func (p *linuxProgram) goOn() {
	thrown := p.thrown
	p.thrown = nil
	if _, ok := thrown.(interrupted); ok && p.process != nil && p.process.waiting == "" {
		p.leave(p.ending) // this is the process itself
	}
	panic(thrown)
}

// kill implements program.
func (p *linuxProgram) kill() {
	if p.running != nil {
		p.running.Kill()
		p.running = nil
	}
	p.kernel.Close()
}

// inside calls f in a goroutine of the program. If the machine crashes at this moment, the handler
// of the actor is interrupted.
func (p *linuxProgram) inside(f func()) {
	finished := false
	defer func() {
		thrown := recover()
		switch {
		case finished:
			return
		case p.ending != running:
			thrown = interrupted{p.actor} // also after runtime.Goexit
		default:
			thrown = processPanic{thrown, callers(0)}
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
func (p *linuxProgram) Call(c [8]uintptr) (result, errno uintptr) {
	if isPoint(c) {
		machine.Point()
	}
	p.inside(func() {
		call := p.newCall()
		call.Number, call.Args = c[0], [6]uintptr(c[1:7])
		for i := range call.OnStack {
			call.OnStack[i] = c[7]&(2<<i) != 0
		}
		calls := p.world.trace != nil && p.world.options.Calls
		description := ""
		if calls {
			description = call.Description()
		}
		if c[1] > 2 { // logs may have addresses
			p.world.hash.addBytes(call.Written())
		}
		answer, e := p.kernel.Call(call)
		result, errno = answer, uintptr(e)
		if e == syscall.EIO || e == syscall.ENOSPC {
			p.failed, p.lives.diskFailed = true, true
		}
		if !call.Repeatable() {
			answer = 0
		}
		p.world.hash.add(uint64(c[0])<<32|uint64(errno), uint64(answer)^uint64(p.id)<<48)
		if calls {
			p.world.trace.add(p.localNow(), CallEvent, p.world.cause, p.id, 0, call.Name(), fmt.Sprintf("%s = %d, error %d", description, int64(answer), errno))
		}
		p.calls = append(p.calls, call)
	})
	return result, errno
}

// newCall returns a call to fill in.
func (p *linuxProgram) newCall() *linux.Call {
	n := len(p.calls) - 1
	if n < 0 {
		return &linux.Call{StackTop: machine.StackTop}
	}
	call := p.calls[n]
	p.calls = p.calls[:n]
	return call
}

// Poll implements [machine.System].
func (p *linuxProgram) Poll(operation, fd, mode int, delay int64) (result int) {
	p.inside(func() { result = p.kernel.Poll(byte(operation), fd, mode, delay) })
	return result
}

// Exit implements [machine.System].
func (p *linuxProgram) Exit(code int, panicked any) {
	code &= 0xff // as Linux reports it
	p.inside(func() {
		for descriptor, rest := range p.output {
			if len(rest) > 0 {
				p.Output(descriptor, []byte("\n"))
			}
		}
		switch {
		case panicked == nil && p.process != nil:
			p.thrown = processPanic{fmt.Sprintf("a function passed to Process.Run has called os.Exit(%d): return instead", code), callers(0)}
		case panicked != nil && (p.process != nil || !p.failed && !p.simulatedDisk().Corrupt()):
			p.thrown = processPanic{panicked, callers(0)}
		case panicked != nil: // many programs panic on purpose when their disk fails
			p.exited = fmt.Errorf("panic: %v\n%s", panicked, handlerFrames(callers(1)))
		case code != 0:
			p.exited = fmt.Errorf("exit status %d", code)
		default:
			p.Log("the program has ended")
			p.kernel.Exit()
			p.ended = true
		}
	})
	machine.Leave()
}

// MayPause implements [machine.System].
func (p *linuxProgram) MayPause() bool {
	if w := p.world; w.trace != nil {
		text := "a goroutine waits until the others are blocked"
		if p.pause > 0 {
			text = fmt.Sprintf("a goroutine pauses for %v", p.pause)
		}
		w.trace.add(p.localNow(), FaultEvent, w.cause, p.id, 0, text+", before "+ownLine(callers(1)), "")
	}
	return true
}

// Unsupported implements [machine.System].
func (p *linuxProgram) Unsupported(what string) {
	stack := callers(1)
	p.world.Violate("unsupported", what, "%s %s, which no simulated machine can: %s\n%s", p.name, what, ownLine(stack), handlerFrames(stack))
	machine.Leave()
}

// Send implements [linux.Host].
func (p *linuxProgram) Send(to int, packet any) {
	p.actor.Send(NodeID(to), packet)
	p.orphan = p.world.reaches(p.actor, NodeID(to)) || p.orphan
}

// NewTimer implements [linux.Host].
func (p *linuxProgram) NewTimer(f func()) tcp.Timer {
	return p.newTimer(func() {
		f()
		p.event("timer")
	})
}

// Disk implements [linux.Host].
func (p *linuxProgram) Disk() *storage.Simulated { return p.simulatedDisk() }

// Nodes implements [linux.Host].
func (p *linuxProgram) Nodes() []string {
	names := make([]string, len(p.world.actors))
	for i, a := range p.world.actors[1:] {
		names[i+1] = a.name
	}
	return names
}

// Output implements [linux.Host]. Each line is a message of the trace.
func (p *linuxProgram) Output(descriptor int, text []byte) {
	line := &p.output[descriptor]
	for _, c := range text {
		if c == '\n' {
			p.Log("%s", *line)
			p.printed.add(*line)
			*line = (*line)[:0]
		} else {
			*line = append(*line, c)
		}
	}
}

// draw returns a random number. With benign choices it is another one for each machine, life and call: otherwise servers
// would have the same IDs, and election timeouts that never differ.
func (p *linuxProgram) draw() uint64 {
	p.drawn++
	return p.random.N(1<<63) ^ mix(uint64(p.id)<<32|uint64(p.incarnation), p.drawn)>>1
}

// Random implements [linux.Host].
func (p *linuxProgram) Random(b []byte) {
	var word [8]byte
	for len(b) > 0 {
		binary.LittleEndian.PutUint64(word[:], p.draw())
		b = b[copy(b, word[:7]):]
	}
}

// busy implements program.
func (p *linuxProgram) busy() bool { return p.turn.Load() }

// sleep implements program.
func (p *linuxProgram) sleep(d time.Duration) bool {
	if !p.busy() {
		return false
	}
	p.Sleep(d)
	return true
}

// Sleep implements [linux.Host].
func (p *linuxProgram) Sleep(d time.Duration) { machine.Sleep(int64(d)) }

// Block implements [linux.Host].
func (p *linuxProgram) Block(w *linux.Waiter) {
	w.Goroutine = machine.Current()
	machine.Block()
}

// Wake implements [linux.Host].
func (p *linuxProgram) Wake(w *linux.Waiter) { machine.Wake(w.Goroutine.(machine.Goroutine)) }

// isPacket reports whether a message is for the kernel of a machine.
func isPacket(m Message) bool {
	switch m.(type) {
	case *tcp.Segment, *linux.Datagram:
		return true
	}
	return false
}
