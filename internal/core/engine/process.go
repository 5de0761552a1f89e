package engine

import (
	"errors"
	"fmt"
	"iter"
	"runtime"
	"slices"
	"time"

	"seedbed.example/internal/core/callstack"
)

// ErrTimeout is returned by [Process.Call] and [Process.Receive] if no message
// arrived in time. A request that timed out may still take effect.
var ErrTimeout = errors.New("timed out")

// A Process runs sequential code that can block, as a coroutine.
type Process struct {
	actor   *Actor
	resume  func() (struct{}, bool)
	stop    func()
	yield   func(struct{}) bool
	alarm   *Timer
	waiting string // the method that it is blocked in, "" if none
	target  NodeID // the node that it waits for, 0 if none

	port     uint64 // the port of the current call, 0 if none
	ports    uint64 // the last port used
	answer   Message
	woken    bool // by what it waited for, not by its alarm
	mailbox  ring[delivery]
	finished bool

	awaited func() bool // not nil while it is in await
	pacing  bool        // it is in [World.Pace]

	pacedOperation int // the argument of that call

	stepNumber int        // see Step
	asked      *[]uintptr // not nil while it is resumed only to tell its stack
}

// A delivery is a message in the mailbox of a process.
type delivery struct {
	from    NodeID
	message Message
	cause   uint64 // the trace event of its delivery
}

// reserveStack makes the runtime grow the stack of the goroutine at once, and not in several steps that copy it.
//
//go:noinline
func reserveStack(i int) byte {
	if i == 0 { // always, so the frame is not cleared
		return 0
	}
	var frame [8 << 10]byte
	return frame[i]
}

func newProcess(a *Actor) *Process {
	p := &Process{actor: a}
	p.alarm = a.NewTimer(nil)
	p.ports = uint64(a.incarnation) << 32 // late replies to calls before a crash must not match
	p.resume, p.stop = iter.Pull(func(yield func(struct{}) bool) {
		reserveStack(0)
		p.yield = yield
		defer func() {
			thrown := recover()
			if a.ending != running {
				panic(Interruption{a}) // also if a deferred function panicked
			}
			if p, ok := thrown.(Panic); ok { // of a function passed to Run
				panic(p)
			}
			if thrown != nil {
				panic(Panic{thrown, callstack.Callers(0)})
			}
		}()
		if a.world.breaks() {
			runtime.Breakpoint() // the next call is the handler: step into it
		}
		a.body(p)
		p.finished = true
	})
	return p
}

// Step says that what follows is the n-th step of the process, such as its n-th operation. It is a
// part of the keys of choices that the process causes on machines, so these choices stay the
// same if other steps are left out.
func (p *Process) Step(n int) { p.stepNumber = n }

// StepNumber returns the last argument of Step.
func (p *Process) StepNumber() int { return p.stepNumber }

// Actor returns the actor whose code the process is.
func (p *Process) Actor() *Actor { return p.actor }

// Waiting returns the first argument of [Process.Park] while the process is blocked in it, and otherwise "".
func (p *Process) Waiting() string { return p.waiting }

// Wake lets a process go on whose wait in [Process.Park] is over.
func (p *Process) Wake() {
	p.woken = true
	p.step()
}

// step lets the process run until it blocks again.
func (p *Process) step() {
	p.actor.world.switchTo(p.actor)
	p.resume()
}

// Park blocks the process until step is called. Waiting and target describe what
// it waits for.
func (p *Process) Park(waiting string, target NodeID) {
	if p.actor.InGuest() {
		panic(fmt.Sprintf("sim: a function passed to Process.Run called %s: use package time and the network there", waiting))
	}
	p.waiting, p.target, p.woken = waiting, target, false
	for {
		if !p.yield(struct{}{}) {
			p.actor.leave(killed)
		}
		if p.asked == nil {
			break
		}
		*p.asked = callstack.Callers(0)
	}
	p.waiting, p.target = "", 0
	if p.actor.world.breaks() {
		runtime.Breakpoint() // the process goes on now: step out to its code
	}
}

// kill ends a process that has crashed. Go runs its deferred functions, but what
// they do has no effect.
func (p *Process) kill() {
	defer func() {
		_ = recover()
		p.actor.ending = running
	}()
	p.stop()
}

// receive handles a message that has arrived at a port of the process.
func (p *Process) receive(port uint64, from NodeID, m Message) {
	switch {
	case p.finished:
	case port == 0:
		p.mailbox.push(delivery{from, m, p.actor.world.current.cause})
		if p.waiting == waitingForMessage {
			p.woken = true
			p.step()
		}
	case port == p.port:
		p.port, p.answer, p.woken = 0, m, true
		p.step()
	}
	// Any other message is a late or duplicate reply to an earlier call.
}

// Waiting describes what a process is blocked in, such as "Call to node 2". It
// returns "" if the process has finished or is down.
func (w *World) Waiting(id NodeID) string {
	p := w.Actor(id).Process
	switch {
	case p == nil || p.waiting == "":
		return ""
	case p.target != 0:
		return fmt.Sprintf("%s to %s", p.waiting, w.Name(p.target))
	default:
		return p.waiting
	}
}

// Client returns the number that identifies a client in the history, counted
// from 1. It returns 0 for a server.
func (w *World) Client(id NodeID) int { return w.Actor(id).Client }

// Clients returns the addresses of all clients, starting with client 1.
func (w *World) Clients() []NodeID { return w.clients }

// Finished reports whether the function of a process has returned.
func (w *World) Finished(id NodeID) bool {
	p := w.Actor(id).Process
	return p != nil && p.finished
}

// Awaits reports whether a client has yet to finish. One that has crashed never will, unless it is being restarted.
func (w *World) Awaits(client NodeID) bool {
	a := w.Actor(client)
	if !a.Up {
		return a.bootLife == a.Life()
	}
	return !w.Finished(client)
}

// Lookup returns the address of the server or client with a name.
func (p *Process) Lookup(name string) (id NodeID, ok bool) {
	for _, a := range p.actor.world.actors[1:] {
		if a.Name == name {
			return a.id, true
		}
	}
	return 0, false
}

// ClientsFinished reports whether the functions of all clients have returned.
func (w *World) ClientsFinished() bool {
	return !slices.ContainsFunc(w.clients, func(id NodeID) bool { return !w.Finished(id) })
}

const waitingForMessage = "Receive"

// Call sends m to a node and returns the reply, which is the first message sent to the address that m came from.
func (p *Process) Call(to NodeID, m Message, timeout time.Duration) (Message, error) {
	w := p.actor.world
	if w.refusesCalls && !w.Up(to) {
		return nil, p.awaitRefusal(w.Actor(to), timeout)
	}
	answer, err := p.call(to, m, timeout)
	if p.actor.RepeatsRequest() {
		_, _ = p.call(to, m, timeout) // the client goes by the first answer
	}
	return answer, err
}

func (p *Process) call(to NodeID, m Message, timeout time.Duration) (Message, error) {
	p.ports++
	p.port = p.ports
	from := p.actor.id.WithPort(p.port)
	request := p.actor.send(from, to, m)
	p.alarm.Reset(timeout)
	p.Park("Call", to)
	if !p.woken {
		p.port = 0
		p.actor.world.abandon(from, to, request)
		return nil, ErrTimeout
	}
	p.alarm.Stop()
	answer := p.answer
	p.answer = nil
	return answer, nil
}

// Receive returns the next message sent to the process, other than the replies to its calls.
func (p *Process) Receive(timeout time.Duration) (from NodeID, m Message, err error) {
	if p.mailbox.len() == 0 {
		p.alarm.Reset(timeout)
		p.Park(waitingForMessage, 0)
		if !p.woken {
			return 0, nil, ErrTimeout
		}
		p.alarm.Stop()
	} else if p.actor.world.trace != nil { // what it has changed so far is not the work of this message
		p.actor.world.Tell(Event{Kind: HandlerGoesOn, Actor: p.actor})
		if p.actor.world.breaks() {
			runtime.Breakpoint() // the process goes on now: step out to its code
		}
	}
	first := p.mailbox.pop()
	p.actor.world.current.cause = first.cause
	return first.from, first.message, nil
}

// Sleep waits for d on the process's monotonic clock.
func (p *Process) Sleep(d time.Duration) {
	p.alarm.Reset(d)
	p.Park("Sleep", 0)
}

// RepeatsRequest reports whether the client makes its last request once more.
func (a *Actor) RepeatsRequest() bool { return a.Repeats != nil && a.Repeats() }
