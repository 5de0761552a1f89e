//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"
)

// This file serves a program in another process, which has a poller of its own.

// Watch calls ready whenever a side of a descriptor may have become ready: 0 for reading, 1 for writing. What is ready
// already counts. It returns EPERM if the descriptor cannot be polled.
func (k *Kernel) Watch(number int, ready func(side int)) syscall.Errno {
	d := k.descriptor(number)
	if d == nil {
		return syscall.EBADF
	}
	o, ok := d.object.(waitable)
	if !ok {
		return syscall.EPERM
	}
	p := o.poller()
	if slices.ContainsFunc(p.watches, func(w *watch) bool { return w.number == number }) {
		return syscall.EEXIST
	}
	p.watches = append(p.watches, &watch{host: p.host, number: number, remote: ready})
	for _, s := range [2]side{reading, writing} {
		if o.ready(s) {
			ready(int(s))
		}
	}
	return 0
}

// Unwatch ends that.
func (k *Kernel) Unwatch(number int) {
	if d := k.descriptor(number); d != nil {
		if o, ok := d.object.(waitable); ok {
			p := o.poller()
			p.watches = slices.DeleteFunc(p.watches, func(w *watch) bool { return w.number == number })
		}
	}
}

// A Promise says what the next calls on a descriptor will return. It holds until the descriptor becomes ready, or is
// used by a call that it does not cover. Such calls do not block.
type Promise struct {
	Unread   []byte // reads return this first; it is valid until the next promise
	Drained  bool   // after that they fail with EAGAIN
	Room     int    // writes of so many bytes in all succeed completely
	Closes   bool   // close succeeds
	Flags    int    // as of F_GETFL, and F_SETFL can change O_NONBLOCK; -1 if they are not promised
	Tunable  bool   // setsockopt takes values from 1 to 127 for TCP_NODELAY and the options of keepalive
	Lockable bool   // F_SETLK succeeds for each valid range, until a call for which [Call.LocksOpenFile] is true

	Pollable, NotPollable bool // the result of [Kernel.Watch]
}

// mostUnread limits what is copied for a program that may never read it.
const mostUnread = 16 << 10

// Promise returns what is certain about a descriptor. Watched says whether the program learns when it becomes ready.
func (k *Kernel) Promise(number int, watched bool) (p Promise) {
	d := k.descriptor(number)
	if d == nil || d.copies > 1 { // calls on a duplicate would change it
		return Promise{Flags: -1}
	}
	_, p.Pollable = d.object.(waitable)
	p.Flags, p.NotPollable = d.flags, !p.Pollable
	switch o := d.object.(type) {
	case *file:
		p.Closes = true
		p.Lockable = d.readable() && d.writable() && len(k.processes) == 1 && !k.locks.ofOpenFiles
		if d.flags&pathOnly != 0 {
			p.Flags = -1
		}
	case *stream:
		if d.writable() {
			p.Room = most
		}
	case *tcpSocket:
		p.Closes, p.Tunable = o.options[soLinger] == noLinger, true
		if watched && !k.withholds && !d.blocks() && !o.deaf && o.conn != nil &&
			o.err == 0 && o.options[soRcvLowat] == 1 {
			k.promiseStream(o, &p)
		}
	}
	return p
}

func (k *Kernel) promiseStream(s *tcpSocket, p *Promise) {
	info, peer := s.conn.Info(), s.conn.Remote().Addr()
	if info.State != "ESTABLISHED" || info.Failed || peer.IsLoopback() || peer == s.conn.Local().Addr() {
		return // inside a machine, calls take time and affect the other end at once
	}
	p.Room = max(info.Options.SendBuffer-info.Queued, 0)
	unread := s.conn.Buffered()
	if p.Drained = unread <= mostUnread; p.Drained && unread > 0 {
		k.promised = slices.Grow(k.promised[:0], unread)[:unread]
		_, _ = s.conn.Peek(k.promised) // it has no error while there are data
		p.Unread = k.promised
	}
}

// Shorten cuts a write down to what its descriptor could take at most, so that the rest of a large buffer is not copied
// from the other process for each of the many calls that it takes.
func (k *Kernel) Shorten(c *Call) {
	d := k.descriptor(c.Int(0))
	if c.Number != syscall.SYS_WRITE || c.Args[2] <= pipePages*pipePage || d == nil || d.blocks() {
		return
	}
	switch o := d.object.(type) {
	case *pipeEnd:
		c.Args[2] = pipePages*pipePage + c.Args[2]%pipePage // the rest decides whether it joins the last page
	case *tcpSocket:
		if o.conn != nil {
			c.Args[2] = min(c.Args[2], uintptr(o.conn.Info().Options.SendBuffer))
		}
	}
}

// duplicated withdraws the promises about a descriptor that has got another number.
func (d *descriptor) duplicated() {
	if o, ok := d.object.(waitable); ok {
		for _, w := range o.poller().watches {
			if w.remote != nil {
				w.remote(int(reading))
			}
		}
	}
}
