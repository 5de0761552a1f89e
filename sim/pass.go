package sim

import (
	"runtime"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/simnet"
)

// AtPasses calls f before each operation of a server. F, and the functions that it adds to [friend.Pass.Done], run inside
// the handler: if they plan a crash for now, it is interrupted. The first call must precede the run.
func (w friendWorld) AtPasses(f func(*friend.Pass)) (cancel func()) {
	w.WatchDisks()
	return w.AtMessages(f)
}

// WatchDisks lets the functions of AtMessages get all operations. It must precede the run, and does not change it.
func (w friendWorld) WatchDisks() { w.disksWatched = true }

// AtMessages is like AtPasses, but f may get only messages and points. That is cheaper, and can begin at any time.
func (w friendWorld) AtMessages(f func(*friend.Pass)) (cancel func()) {
	w.passing.byName = func() (in, exact string) { return w.passing.Name, w.passing.Name }
	w.passing.byStack = func() (in, exact string) { return calledFrom(ownStack, w.passing.reach)() }
	w.watchers = append(w.watchers, &f)
	return func() {
		this := func(other *func(*friend.Pass)) bool { return other == &f }
		w.watchers = slices.DeleteFunc(slices.Clone(w.watchers), this) // pass may be ranging over them
	}
}

// passing is the operation that is being announced. All of them share this memory, so that none allocates.
type passing struct {
	friend.Pass
	reach reach // of an operation on the disk of a node

	locations locations // of system calls

	byName, byStack func() (in, exact string) // values of Where, bound once
}

// passNamed announces a message or a point.
func (a *actor) passNamed(server *actor, operation, name, kind string, peer NodeID) *friend.Pass {
	w := a.world
	return a.announce(server, friend.Pass{Operation: operation, Name: name, Kind: kind, Peer: int(peer), Where: w.passing.byName})
}

// announce tells the watchers of an operation that a is about to make, of its own or for another server. It fills in
// the node, the time and the step. It returns the argument for passed, which is nil if no watcher has changed the pass.
func (a *actor) announce(server *actor, operation friend.Pass) *friend.Pass {
	w := a.world
	if server.client != 0 || w.handling != a {
		return nil
	}
	p := &w.passing.Pass
	*p = operation
	p.Node, p.Now = int(server.id), a.localNow()
	p.Step, p.Cause, p.CauseKind = w.counts.Events, w.handled, w.handledKind
	p.Periodic = w.inPeriodicTimer()
	planned := a.crashAt
	for _, f := range w.watchers {
		(*f)(p)
	}
	if a.crashAt != planned { // a watcher that only looks must not change the run
		a.crashIfDue()
	}
	if len(p.Done) == 0 && p.Fate == (simnet.Fate{}) {
		return nil
	}
	return new(*p) // the operation may block while others are announced
}

// passed ends an operation.
func (a *actor) passed(p *friend.Pass) {
	if p != nil {
		a.finish(p)
		a.crashIfDue()
	}
}

func (a *actor) finish(p *friend.Pass) {
	for _, f := range p.Done {
		f(a.localNow())
	}
}

// passMessage announces a message of a node or process.
func (a *actor) passMessage(receiver *actor, m Message, kind *kind) *friend.Pass {
	switch {
	case receiver == a || isPacket(m):
		return nil
	case a.client != 0:
		return a.passNamed(receiver, "incoming", kind.name, kind.full, a.id)
	default:
		return a.passNamed(a, "message", kind.name, kind.full, receiver.id)
	}
}

// ownStack returns the stack of the current goroutine.
func ownStack() []runtime.Frame { return framesOf(callers(1)) }

// calledFrom is [friend.Pass.Where] for a place that has a call stack.
func calledFrom(stack func() []runtime.Frame, reach reach) func() (in, exact string) {
	var in, exact string
	return func() (string, string) {
		if exact == "" {
			in, exact = describeCallers(stack())
			exact = strconv.Itoa(int(reach)) + exact
		}
		return in, exact
	}
}

// describeCallers returns the innermost functions of a stack that tell a reader where it is, and all its lines.
func describeCallers(stack []runtime.Frame) (in, lines string) {
	const most = 3
	library := libraryOf(stack)
	if i := slices.IndexFunc(stack, callsHandler); i >= 0 {
		stack = stack[:i]
	}
	asks := func(f runtime.Frame) bool {
		return f.Function == engine+"(*actor).announce" || f.Function == engine+"(*actor).observe"
	}
	stack = stack[slices.IndexFunc(stack, asks)+1:] // without the functions that want to know
	var own, standard []string
	var all []byte
	for _, f := range stack {
		name := shortName(f.Function)
		pkg, _, _ := strings.Cut(name, ".")
		switch {
		case pkg == "runtime" || f.Function == "runtime/seedbed.main" || strings.HasPrefix(f.Function, engine) ||
			strings.Contains(f.Function, "internal/guest/machine."):
			continue
		case !inLibrary(f.File, library):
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

// shortName returns the name of a function without the directories of its package.
func shortName(function string) string { return function[strings.LastIndexByte(function, '/')+1:] }
