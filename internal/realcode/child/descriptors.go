//go:build linux && (amd64 || arm64)

package child

import (
	"maps"
	"slices"
	"syscall"

	"seedbed.example/internal/realcode/linux"
)

// descriptors tell the poller of the child what becomes ready, and keep its promises up to date.
type descriptors struct {
	kernel  *linux.Kernel
	all     map[int]*descriptor
	changed []*descriptor // since the child was told last
	wakes   bool          // a goroutine waits for what has become ready

	// A native program has no poller in its process. All its descriptors are watched, so that their promises stay true.
	watchesAll bool
	// SQLite takes several locks for each statement. Other programs go without this promise, which would give their saved
	// runs another order.
	promisesLocks bool
}

type descriptor struct {
	number         int
	watched        bool
	changed        bool
	ready, awaited [2]bool        // by side
	touch          func(side int) // see watchAgain
}

func (t *descriptors) init(k *linux.Kernel) {
	t.kernel, t.all = k, make(map[int]*descriptor)
	t.touch(t.get(syscall.Stdout))
	t.touch(t.get(syscall.Stderr))
}

func (t *descriptors) get(number int) *descriptor {
	if t.all[number] == nil {
		t.all[number] = &descriptor{number: number}
	}
	return t.all[number]
}

func (t *descriptors) touch(d *descriptor) {
	if d != nil && !d.changed {
		d.changed, t.changed = true, append(t.changed, d)
	}
}

func (t *descriptors) watch(number int) syscall.Errno {
	d := t.get(number)
	errno := t.kernel.Watch(number, func(side int) {
		d.ready[side], t.wakes = true, t.wakes || d.awaited[side]
		t.touch(d)
	})
	d.watched = d.watched || errno == 0
	t.touch(d)
	return errno
}

func (t *descriptors) unwatch(number int) {
	d := t.get(number)
	t.kernel.Unwatch(number)
	d.watched, d.ready, d.awaited = false, [2]bool{}, [2]bool{}
	t.touch(d)
}

func (t *descriptors) waits(number, side int) {
	d := t.get(number)
	d.awaited[side], t.wakes = true, t.wakes || d.ready[side]
}

// used is called after the kernel has worked on a call. Any of its first arguments may be a descriptor.
func (t *descriptors) used(c *call) {
	for arg := range 3 {
		t.touch(t.all[c.Int(arg)])
	}
	opens := c.Number == syscall.SYS_OPENAT || c.Number == syscall.SYS_SOCKET || c.Number == syscall.SYS_ACCEPT4 ||
		c.Number == syscall.SYS_ACCEPT
	if opens && c.done && c.errno == 0 {
		t.touch(t.get(int(c.result)))
	}
	if c.Number == numberCloseRange || c.LocksOpenFile() {
		t.touchAll()
	}
}

const numberCloseRange = 436

func (t *descriptors) touchAll() {
	for _, number := range slices.Sorted(maps.Keys(t.all)) {
		t.touch(t.all[number])
	}
}

// watchAgain watches whatever has a number now. The program does not say when that changes.
func (t *descriptors) watchAgain(d *descriptor) {
	if d.touch == nil {
		d.touch = func(int) { t.touch(d) }
	}
	t.kernel.Unwatch(d.number)
	d.watched = t.kernel.Watch(d.number, d.touch) == 0
}

// tell adds the news to the records for the child.
func (t *descriptors) tell(p *process) {
	for _, d := range t.changed {
		if t.watchesAll {
			t.watchAgain(d)
		}
		promise := t.kernel.Promise(d.number, d.watched)
		facts := uintptr(0)
		for i, fact := range [...]bool{
			promise.Drained, promise.Closes, promise.Flags >= 0, promise.Tunable, promise.Pollable, promise.NotPollable,
			promise.Lockable && t.promisesLocks,
		} {
			facts |= flag(fact) << i
		}
		p.record(downPromise, uintptr(d.number), uintptr(promise.Room), uintptr(promise.Flags), facts)
		p.putBytes(promise.Unread)
		for side, ready := range d.ready {
			if ready {
				p.record(downReady, uintptr(d.number), uintptr(side))
				d.awaited[side] = false
			}
		}
		d.changed, d.ready = false, [2]bool{}
	}
	t.changed, t.wakes = t.changed[:0], false
}
