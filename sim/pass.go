package sim

import (
	"runtime"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/base/friend"
)

// AtPasses calls f before each operation of a server. F, and the functions that it adds to [friend.Pass.Done], run inside
// the handler: if they plan a crash for now, it is interrupted. The first call must precede the run.
func (w friendWorld) AtPasses(f func(*friend.Pass)) (cancel func()) {
	w.watched = true
	w.watchers = append(w.watchers, &f)
	return func() {
		this := func(other *func(*friend.Pass)) bool { return other == &f }
		w.watchers = slices.DeleteFunc(slices.Clone(w.watchers), this) // pass may be ranging over them
	}
}

// pass announces an operation that a is about to make, of its own or for another server. It returns the argument
// for passed, which is nil if nobody waits for the end.
func (a *actor) pass(server *actor, operation string, where func() (in, exact string)) *friend.Pass {
	return a.announce(server, friend.Pass{Operation: operation, Where: where})
}

// announce is pass for an operation that is described in full, except for its node and time.
func (a *actor) announce(server *actor, operation friend.Pass) *friend.Pass {
	if server.client != 0 || a.world.handling != a {
		return nil
	}
	a.crashIfDue() // after an earlier one
	p := new(operation)
	p.Node, p.Now = int(server.id), a.localNow()
	for _, f := range a.world.watchers {
		(*f)(p)
	}
	a.crashIfDue()
	if len(p.Done) == 0 {
		return nil
	}
	return p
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

// passMessage is pass for a message of a node or process.
func (a *actor) passMessage(receiver *actor, m Message, kind string) *friend.Pass {
	switch {
	case receiver == a || isPacket(m):
		return nil
	case a.client != 0:
		return a.pass(receiver, "incoming", byName(kind))
	default:
		return a.pass(a, "message", byName(kind))
	}
}

// byName is [friend.Pass.Where] for a place that has a name.
func byName(name string) func() (in, exact string) {
	return func() (string, string) { return name, name }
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
	asks := func(f runtime.Frame) bool { return f.Function == engine+"(*actor).announce" }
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
