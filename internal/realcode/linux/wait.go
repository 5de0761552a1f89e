//go:build linux && (amd64 || arm64)

package linux

import (
	"math"
	"slices"
	"syscall"
	"time"
)

// forever is the timeout of a call that has none.
const forever = time.Duration(math.MaxInt64)

// restartable is ERESTARTSYS, the error of a call that a signal has interrupted. Only the stub of a native program gets
// it, and either makes the call again or returns EINTR, as the signal's handler has asked for.
const restartable syscall.Errno = 512

// An observer is told each time that an object may have become ready.
type observer interface{ changed(s side) }

// tellObservers is the part of changed that leaves out the poller of the Go runtime.
func (p *poller) tellObservers(s side) {
	for _, o := range p.observers {
		o.changed(s)
	}
}

func (p *poller) forget(o observer) {
	p.observers = slices.DeleteFunc(p.observers, func(other observer) bool { return other == o })
}

// A sleeper is a goroutine in a call that waits for some objects, or for a timeout.
type sleeper struct {
	host             Host
	waiter           Waiter
	blocked, expired bool
}

func (w *sleeper) changed(side) {
	if w.blocked {
		w.blocked = false
		w.host.Wake(&w.waiter)
	}
}

// await blocks the caller until done returns true, the timeout has passed or a signal interrupts it. Done is called
// at once, and again after each change of the objects.
func (k *Kernel) await(timeout time.Duration, done func() bool, objects ...*poller) (interrupted bool) {
	if done() || timeout <= 0 {
		return false
	}
	w := &sleeper{host: k.host, waiter: Waiter{Interruptible: true}}
	for _, p := range objects {
		p.observers = append(p.observers, w)
	}
	timer := k.host.NewTimer(func() {
		w.expired = true
		w.changed(reading)
	})
	if timeout != forever {
		timer.Reset(k.ClockLead() + timeout)
	}
	finished := false
	for !finished && !w.expired && !w.waiter.Interrupted {
		if len(k.net.local) > 0 {
			k.deliver()
		} else {
			w.blocked = true
			k.host.Block(&w.waiter)
		}
		finished = done()
	}
	// This is not deferred, because a goroutine of a machine that has crashed must leave everything as it is.
	timer.Stop()
	for _, p := range objects {
		p.forget(w)
	}
	return !finished && w.waiter.Interrupted
}

// timeoutOf returns the timeout of a struct timespec, or of a struct timeval if unit is a microsecond.
func timeoutOf(t [2]int64, unit time.Duration) (time.Duration, syscall.Errno) {
	switch {
	case t[0] < 0 || t[1] < 0 || t[1] >= int64(time.Second/unit):
		return 0, syscall.EINVAL
	case t[0] >= int64(forever/time.Second):
		return forever, 0
	}
	return time.Duration(t[0])*time.Second + time.Duration(t[1])*unit, 0
}

// inUnits is the reverse of timeoutOf.
func inUnits(d, unit time.Duration) [2]int64 {
	return [2]int64{int64(d / time.Second), int64(d % time.Second / unit)}
}

// withTimeout calls f with the timeout at an argument, and writes back how much of it is left.
func (k *Kernel) withTimeout(c *Call, arg int, unit time.Duration,
	f func(time.Duration) (uintptr, syscall.Errno)) (uintptr, syscall.Errno) {
	if c.Args[arg] == 0 {
		return f(forever)
	}
	t := passed[[2]int64](c, c.pointer(arg))
	if unit == time.Microsecond { // select carries whole seconds over
		t = [2]int64{t[0] + t[1]/1e6, t[1] % 1e6}
	}
	timeout, errno := timeoutOf(t, unit)
	if errno != 0 {
		return 0, errno
	}
	start := k.elapsed()
	n, errno := f(timeout)
	if timeout != 0 && timeout != forever {
		*value[[2]int64](c, arg) = inUnits(max(timeout-(k.elapsed()-start), 0), unit)
	}
	return n, errno
}

// milliseconds returns the timeout of a call that waits for ever if it is negative.
func milliseconds(n int) time.Duration {
	if n < 0 {
		return forever
	}
	return time.Duration(n) * time.Millisecond
}
