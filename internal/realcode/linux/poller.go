//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
	"time"

	"seedbed.example/internal/realcode/tcp"
)

// A side of a socket or pipe can be ready, or not.
type side int

const (
	reading side = iota
	writing
)

// A waitable object is one that a goroutine can wait for: a socket or a pipe.
type waitable interface {
	pollable
	// ready reports whether a read or write would not block.
	ready(s side) bool
}

// A poller wakes those who wait until a socket or pipe is ready.
type poller struct {
	host      Host
	watches   []*watch
	blocked   [2][]*Waiter // goroutines in calls that block
	observers []observer   // calls that wait with a timeout, and entries of epoll
}

// changed is called when the object has become ready on a side, or may have. Like epoll with
// EPOLLET, the poller tells that once.
func (p *poller) changed(s side) {
	for _, w := range p.watches {
		if w.remote != nil {
			w.remote(int(s))
		}
		w.sides[s].unblock(p.host, true)
	}
	for _, b := range p.blocked[s] {
		p.host.Wake(b)
	}
	p.blocked[s] = p.blocked[s][:0]
	p.tellObservers(s)
}

// block blocks the caller until the object may be ready on a side, or until a signal interrupts that.
func (p *poller) block(s side) (interrupted bool) {
	w := &Waiter{Interruptible: true}
	p.blocked[s] = append(p.blocked[s], w)
	p.host.Block(w)
	return w.Interrupted
}

// retry repeats a call that would block until it has an answer.
func (p *poller) retry(blocks bool, s side, try func() (int, syscall.Errno)) (int, syscall.Errno) {
	for {
		n, errno := try()
		if errno != syscall.EAGAIN || !blocks {
			return n, errno
		}
		if p.block(s) {
			return 0, restartable
		}
	}
}

// The results of a poll, as in internal/poll/fd_poll_runtime.go.
const (
	pollNoError = iota
	pollErrClosing
	pollErrTimeout
	pollErrNotPollable
)

// A watch is what the Go runtime knows of a descriptor that it polls: the pollDesc of
// runtime/netpoll.go.
type watch struct {
	host    Host
	number  int
	closing bool
	sides   [2]watchedSide
	timer   tcp.Timer // for the earlier of both deadlines

	remote func(side int) // set if the rest of the watch is in another process
}

type watchedSide struct {
	ready    bool // the runtime has not yet seen that the object became ready
	expired  bool // the deadline has passed
	deadline time.Duration
	waiting  bool
	waiter   Waiter
}

// Poll does one operation of package internal/poll on a descriptor. See the changed
// internal/poll/fd_poll_runtime.go: 'o' opens, 'c' closes, 'p' prepares to wait, 'w' waits, 'x'
// waits though it was cancelled, 'd' sets a deadline and 'u' unblocks. Mode is 'r', 'w' or both
// added. Delay is the time until the deadline in ns, 0 for none, below 0 if it has passed. The
// result is 0 if all is well, 1 if the descriptor is closing, 2 if the deadline has passed, or
// EPERM from 'o' if the descriptor cannot be polled, such as that of a regular file.
func (k *Kernel) Poll(operation byte, number int, mode int, delay int64) int {
	d := k.descriptor(number)
	if d == nil {
		return pollErrClosing
	}
	o, ok := d.object.(waitable)
	if !ok {
		return int(syscall.EPERM)
	}
	p := o.poller()
	i := slices.IndexFunc(p.watches, func(w *watch) bool { return w.number == number })
	if operation == 'o' && i >= 0 {
		return int(syscall.EEXIST) // as from epoll_ctl
	}
	if operation == 'o' {
		p.watch(number, o)
		return pollNoError
	}
	if i < 0 {
		return pollErrNotPollable
	}
	w := p.watches[i]
	s := reading
	if mode == 'w' {
		s = writing
	}
	switch operation {
	case 'c':
		p.watches = slices.Delete(p.watches, i, i+1)
	case 'p':
		if e := w.check(s); e != pollNoError {
			return e
		}
		w.sides[s].ready = false
	case 'w':
		return w.wait(s)
	case 'x':
		for !w.sides[s].block(w.host) {
		}
	case 'd':
		w.setDeadline(mode, time.Duration(delay))
	case 'u':
		w.unblock()
	}
	return pollNoError
}

// watch begins to watch an object. What is ready already counts as having become ready.
func (p *poller) watch(number int, o waitable) {
	w := &watch{host: p.host, number: number}
	w.sides[reading].ready, w.sides[writing].ready = o.ready(reading), o.ready(writing)
	p.watches = append(p.watches, w)
}

// check is netpollcheckerr.
func (w *watch) check(s side) int {
	if w.closing {
		return pollErrClosing
	}
	if w.sides[s].expired {
		return pollErrTimeout
	}
	return pollNoError
}

// wait is poll_runtime_pollWait.
func (w *watch) wait(s side) int {
	for {
		if e := w.check(s); e != pollNoError {
			return e
		}
		if w.sides[s].block(w.host) {
			return pollNoError
		}
	}
}

// block is netpollblock. It reports whether the object became ready.
func (s *watchedSide) block(host Host) bool {
	if !s.ready {
		s.waiting = true
		host.Block(&s.waiter)
	}
	ready := s.ready
	s.ready = false
	return ready
}

// unblock is netpollunblock. Ready says whether the object became ready; otherwise its deadline has
// passed or it is closing.
func (s *watchedSide) unblock(host Host, ready bool) {
	s.ready = s.ready || ready
	if s.waiting {
		s.waiting = false
		host.Wake(&s.waiter)
	}
}

func (w *watch) unblock() {
	w.closing = true
	if w.timer != nil {
		w.timer.Stop()
	}
	w.sides[reading].unblock(w.host, false)
	w.sides[writing].unblock(w.host, false)
}

// setDeadline is poll_runtime_pollSetDeadline.
func (w *watch) setDeadline(mode int, delay time.Duration) {
	if w.closing {
		return
	}
	now := w.host.Elapsed()
	for i, m := range [2]int{'r', 'w'} {
		if s := &w.sides[i]; mode == m || mode == 'r'+'w' {
			s.expired, s.deadline = delay < 0, 0
			if delay > 0 {
				s.deadline = max(now+delay, delay) // the sum may overflow
			}
			if s.expired {
				s.unblock(w.host, false)
			}
		}
	}
	w.schedule(now)
}

// schedule sets the timer for the next deadline.
func (w *watch) schedule(now time.Duration) {
	r, wr := w.sides[reading].deadline, w.sides[writing].deadline
	next := min(r, wr)
	if next == 0 {
		next = max(r, wr)
	}
	if w.timer == nil {
		if next == 0 {
			return
		}
		w.timer = w.host.NewTimer(w.expire)
	}
	if next == 0 {
		w.timer.Stop()
	} else {
		w.timer.Reset(max(next-now, 1))
	}
}

// expire is netpolldeadlineimpl.
func (w *watch) expire() {
	now := w.host.Elapsed()
	for i := range w.sides {
		if s := &w.sides[i]; s.deadline != 0 && s.deadline <= now {
			s.expired, s.deadline = true, 0
			s.unblock(w.host, false)
		}
	}
	w.schedule(now)
}
