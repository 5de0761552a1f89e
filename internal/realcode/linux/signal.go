//go:build linux && (amd64 || arm64)

package linux

import (
	"errors"
	"fmt"
	"math/bits"
	"syscall"
)

// The kernel can't call a function of the program. So it knows two handlers by number, and does their work itself.
// The changed packages os and os/signal use the same numbers.
const (
	handlerDefault = iota // SIG_DFL
	handlerIgnore         // SIG_IGN
	handlerRuntime        // that of the Go runtime, for a signal that no channel wants
	handlerNotify         // passes the signal to rt_sigtimedwait
)

// LastSignal is the highest number of a signal.
const LastSignal = 64

// A signalSet has bit n-1 for signal n.
type signalSet uint64

func setOf(signals ...syscall.Signal) (set signalSet) {
	for _, s := range signals {
		set |= 1 << (s - 1)
	}
	return set
}

func (set signalSet) has(s syscall.Signal) bool { return set&setOf(s) != 0 }

// take removes the lowest of the signals that are also in another set. It returns 0 if there is none.
func (set *signalSet) take(among signalSet) syscall.Signal {
	if *set&among == 0 {
		return 0
	}
	s := syscall.Signal(bits.TrailingZeros64(uint64(*set&among)) + 1)
	*set &^= setOf(s)
	return s
}

var (
	// What Linux does without a handler. All other signals end the process.
	stopping = setOf(syscall.SIGSTOP, syscall.SIGTSTP, syscall.SIGTTIN, syscall.SIGTTOU)
	harmless = setOf(syscall.SIGCHLD, syscall.SIGCONT, syscall.SIGURG, syscall.SIGWINCH)

	// unhandled are the signals for which the Go runtime installs no handler when it starts.
	unhandled = stopping | setOf(syscall.SIGKILL, syscall.SIGCONT, 32, 34)

	// What the handler of the Go runtime does. It ignores all other signals.
	terminating = setOf(syscall.SIGHUP, syscall.SIGINT, syscall.SIGTERM)
	throwing    = setOf(syscall.SIGQUIT, syscall.SIGILL, syscall.SIGTRAP, syscall.SIGABRT, syscall.SIGBUS,
		syscall.SIGFPE, syscall.SIGSEGV, syscall.SIGSTKFLT, syscall.SIGSYS)
)

// signals is the state of a process's signals.
type signals struct {
	actions  map[syscall.Signal]signalAction // that the process has set
	pending  signalSet                       // their handlers have not run yet
	notified signalSet                       // for rt_sigtimedwait
	waiting  []*Waiter                       // for a change of the fields of this struct
	stopped  bool
	killed   error

	native bool     // the process has masks and handlers of its own, so it gets all signals that it could catch
	sent   []Signal // to such a process, which has not taken them yet
}

// A signalAction is a struct sigaction.
type signalAction struct {
	handler uint64
	Rest    [3]uint64 // flags, restorer and mask, which are only kept
}

func (s *signals) action(signal syscall.Signal) signalAction {
	action, set := s.actions[signal]
	if !set && !unhandled.has(signal) {
		action.handler = handlerRuntime
	}
	return action
}

var _ = register(table{
	"kill": partly((*Kernel).kill, "The processes of the program are the only ones."),
	"tkill": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		return k.killThread(c.Int(0), c.Int(0), c.Int(1))
	}),
	"tgkill": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		return k.killThread(c.Int(0), c.Int(1), c.Int(2))
	}),
	"rt_sigaction": partly((*Kernel).sigaction,
		"A handler other than `SIG_DFL`, `SIG_IGN` and that of the Go runtime fails with `EINVAL`."),
	"rt_sigtimedwait": partly((*Kernel).sigwait,
		"It serves package os/signal. A nonzero timeout or a `siginfo` pointer fails with `EINVAL`."),
})

// Signal sends a signal, from 1 to [LastSignal], to the process. Its handler runs in [Kernel.HandleSignals].
func (k *Kernel) Signal(signal syscall.Signal) { k.sendSignal(Signal{Number: signal}) }

func (k *Kernel) sendSignal(sent Signal) {
	s, signal := &k.signals, sent.Number
	if signal == syscall.SIGCONT {
		s.stopped = false
		s.pending &^= stopping
		k.signalsChanged()
	} else if stopping.has(signal) {
		s.pending &^= setOf(syscall.SIGCONT)
	}
	switch handler := s.action(signal).handler; {
	case s.native && signal != syscall.SIGKILL && signal != syscall.SIGSTOP:
		s.sent = append(s.sent, sent)
	case handler == handlerIgnore:
	case signal == syscall.SIGKILL || signal == syscall.SIGSTOP && s.native || handler == handlerDefault && !s.stopped:
		s.byDefault(signal)
	default:
		s.pending |= setOf(signal)
	}
}

func (s *signals) byDefault(signal syscall.Signal) {
	switch {
	case stopping.has(signal):
		s.stopped = true
	case !harmless.has(signal) && s.killed == nil:
		s.killed = fmt.Errorf("signal: %v", signal) // as package os/exec says it
	}
}

// HandleSignals runs the handlers of the signals that are pending. The host calls it before the process runs.
func (k *Kernel) HandleSignals() {
	s := &k.signals
	for s.pending != 0 && !s.stopped && s.killed == nil {
		signal := s.pending.take(s.pending)
		switch handler := s.action(signal).handler; {
		case handler == handlerIgnore:
		case handler == handlerNotify:
			s.notified |= setOf(signal)
			k.signalsChanged()
		case handler == handlerDefault || terminating.has(signal):
			s.byDefault(signal)
		case throwing.has(signal):
			k.host.Output(syscall.Stderr, fmt.Appendf(nil, "fatal signal %d: %v\n", signal, signal))
			s.killed = errors.New("exit status 2")
		}
	}
}

// Killed returns how a signal has ended the process, or nil. The host must then end its goroutines.
func (k *Kernel) Killed() error { return k.signals.killed }

// Stopped reports whether a signal has stopped the process. The host must not run it then.
func (k *Kernel) Stopped() bool { return k.signals.stopped }

func (k *Kernel) signalsChanged() {
	for _, w := range k.signals.waiting {
		k.host.Wake(w)
	}
	k.signals.waiting = nil
}

func (k *Kernel) awaitSignals() {
	w := new(Waiter)
	k.signals.waiting = append(k.signals.waiting, w)
	k.host.Block(w)
}

// raise sends a signal from the process to itself. The caller does not return if that ends the process. Other
// goroutines go on until they block, as they could have if the caller had come later.
func (k *Kernel) raise(signal syscall.Signal, toCaller bool) {
	k.sendSignal(Signal{Number: signal, Sender: k.relatives.id, ToCaller: toCaller})
	k.HandleSignals()
	for k.signals.stopped || k.signals.killed != nil {
		k.awaitSignals()
	}
}

func (k *Kernel) kill(c *Call) (uintptr, syscall.Errno) {
	id, signal := c.Int(0), c.Int(1)
	errno, toSelf := syscall.ESRCH, false
	for _, p := range k.processes {
		switch {
		case !k.selects(id, p) || id == -1 && p == k:
		case signal < 0 || signal > LastSignal:
			return 0, syscall.EINVAL
		case p == k:
			toSelf = true
		default:
			errno = 0
			if signal > 0 && !p.relatives.ended {
				p.sendSignal(Signal{Number: syscall.Signal(signal), Sender: k.relatives.id})
			}
		}
	}
	if toSelf { // last, since the call may not return
		return k.killThread(k.relatives.id, k.relatives.id, signal)
	}
	return 0, errno
}

func (k *Kernel) killThread(process, thread, signal int) (uintptr, syscall.Errno) {
	switch self := int(k.processID()); {
	case process <= 0 || thread <= 0:
		return 0, syscall.EINVAL
	case process != self || thread != self:
		return 0, syscall.ESRCH
	case signal < 0 || signal > LastSignal:
		return 0, syscall.EINVAL
	case signal > 0:
		k.raise(syscall.Signal(signal), false)
	}
	return 0, 0
}

const signalSetSize = 8

func (k *Kernel) sigaction(c *Call) (uintptr, syscall.Errno) {
	s, signal, sets := &k.signals, syscall.Signal(c.Int(0)), c.Args[1] != 0
	var action signalAction
	if sets {
		action = passed[signalAction](c, c.pointer(1))
	}
	if c.Args[3] != signalSetSize || signal < 1 || signal > LastSignal || action.handler > handlerNotify ||
		sets && (signal == syscall.SIGKILL || signal == syscall.SIGSTOP) {
		return 0, syscall.EINVAL
	}
	*optional[signalAction](c, 2) = s.action(signal)
	if !sets {
		return 0, 0
	}
	if s.actions == nil {
		s.actions = make(map[syscall.Signal]signalAction)
	}
	s.actions[signal] = action
	return 0, 0
}

func (k *Kernel) sigwait(c *Call) (uintptr, syscall.Errno) {
	var timeout syscall.Timespec
	if c.Args[2] != 0 {
		timeout = passed[syscall.Timespec](c, c.pointer(2))
	}
	if c.Args[1] != 0 || timeout != (syscall.Timespec{}) || c.Args[3] != signalSetSize {
		return 0, syscall.EINVAL
	}
	wanted := passed[signalSet](c, c.pointer(0))
	for {
		if signal := k.signals.notified.take(wanted); signal != 0 {
			return uintptr(signal), 0
		}
		if c.Args[2] != 0 {
			return 0, syscall.EAGAIN
		}
		k.awaitSignals()
	}
}

// brokenPipe sends SIGPIPE if a call that has failed with EPIPE was a write to a pipe or a stream.
func (k *Kernel) brokenPipe(c *Call) {
	flags := 0
	switch c.Name() {
	case "sendto", "sendmmsg":
		flags = c.Int(3)
	case "sendmsg":
		flags = c.Int(2)
	}
	if d := k.descriptor(c.Int(0)); d != nil && flags&syscall.MSG_NOSIGNAL == 0 && isStream(d.object) {
		k.raise(syscall.SIGPIPE, true)
	}
}

func isStream(o object) bool {
	switch o := o.(type) {
	case *udpSocket:
		return false
	case *unixSocket:
		return o.kind == syscall.SOCK_STREAM
	}
	return true
}
