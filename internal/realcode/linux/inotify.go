//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"slices"
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

// A notifier is an instance of inotify. File fileevents.go says which events there are.
type notifier struct {
	anonymous
	watches   []*fileWatch
	lastWatch int32 // numbers are not used again
	queue     []fileEvent
	overflown bool // the queue has the event IN_Q_OVERFLOW
}

// A fileWatch is the interest of a notifier in a file or directory.
type fileWatch struct {
	number int32
	node   *simdisk.Inode
	mask   uint32
}

// A fileEvent is a struct inotify_event.
type fileEvent struct {
	watch        int32
	mask, cookie uint32
	name         string
}

const (
	mostFileEvents = 16384      // fs.inotify.max_queued_events
	maskCreate     = 0x10000000 // IN_MASK_CREATE
)

var _ = register(table{
	"inotify_init":  full(func(k *Kernel, _ *Call) (uintptr, syscall.Errno) { return k.inotifyInit(0) }),
	"inotify_init1": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) { return k.inotifyInit(c.Int(0)) }),
	"inotify_add_watch": partly((*Kernel).addFileWatch, "A file with several names is reported in the directory of "+
		"its latest name. Using a device or a generated file, as in `/proc`, causes no event."),
	"inotify_rm_watch": full((*Kernel).removeFileWatch),
})

func (k *Kernel) inotifyInit(flags int) (uintptr, syscall.Errno) {
	if flags&^(syscall.O_NONBLOCK|syscall.O_CLOEXEC) != 0 {
		return 0, syscall.EINVAL
	}
	n := &notifier{anonymous: k.newAnonymous()}
	k.notifiers = append(k.notifiers, n)
	number := k.openWith(n, flags)
	k.descriptor(int(number)).flags &^= syscall.O_ACCMODE // it is only for reading
	return number, 0
}

func (k *Kernel) notifier(number int) (*notifier, syscall.Errno) {
	d := k.descriptor(number)
	if d == nil {
		return nil, syscall.EBADF
	}
	if n, ok := d.object.(*notifier); ok {
		return n, 0
	}
	return nil, syscall.EINVAL
}

func (k *Kernel) addFileWatch(c *Call) (uintptr, syscall.Errno) {
	const known = syscall.IN_ALL_EVENTS | syscall.IN_UNMOUNT | syscall.IN_Q_OVERFLOW | syscall.IN_IGNORED |
		syscall.IN_ONLYDIR | syscall.IN_DONT_FOLLOW | syscall.IN_EXCL_UNLINK | syscall.IN_MASK_ADD | maskCreate |
		syscall.IN_ISDIR | syscall.IN_ONESHOT
	mask := uint32(c.Args[2])
	if mask == 0 || mask&^known != 0 {
		return 0, syscall.EINVAL
	}
	n, errno := k.notifier(c.Int(0))
	if errno != 0 {
		return 0, errno
	}
	if mask&syscall.IN_MASK_ADD != 0 && mask&maskCreate != 0 {
		return 0, syscall.EINVAL
	}
	flags := 0
	if mask&syscall.IN_DONT_FOLLOW != 0 {
		flags = atNoFollow
	}
	node, errno := k.existing(atCurrent, c.String(1), flags)
	switch {
	case errno != 0:
		return 0, errno
	case mask&syscall.IN_ONLYDIR != 0 && !node.Mode.IsDir():
		return 0, syscall.ENOTDIR
	case k.permit(node, mayRead) != 0:
		return 0, syscall.EACCES
	}
	return n.watch(node, mask)
}

// watch adds a watch, or changes the one that the file has.
func (n *notifier) watch(node *simdisk.Inode, mask uint32) (uintptr, syscall.Errno) {
	w := n.watchOf(node)
	switch {
	case w == nil:
		n.lastWatch++
		w = &fileWatch{n.lastWatch, node, mask}
		n.watches = append(n.watches, w)
	case mask&maskCreate != 0:
		return 0, syscall.EEXIST
	case mask&syscall.IN_MASK_ADD != 0:
		w.mask |= mask
	default:
		w.mask = mask
	}
	return uintptr(w.number), 0
}

// watchOf returns the watch of a file, or nil.
func (n *notifier) watchOf(node *simdisk.Inode) *fileWatch {
	for _, w := range n.watches {
		if w.node == node {
			return w
		}
	}
	return nil
}

func (k *Kernel) removeFileWatch(c *Call) (uintptr, syscall.Errno) {
	n, errno := k.notifier(c.Int(0))
	if errno != 0 {
		return 0, errno
	}
	i := slices.IndexFunc(n.watches, func(w *fileWatch) bool { return int(w.number) == c.Int(1) })
	if i < 0 {
		return 0, syscall.EINVAL
	}
	n.remove(n.watches[i])
	return 0, 0
}

func (n *notifier) remove(w *fileWatch) {
	n.watches = slices.DeleteFunc(n.watches, func(other *fileWatch) bool { return other == w })
	n.enqueue(fileEvent{watch: w.number, mask: syscall.IN_IGNORED})
}

// report queues an event if the notifier watches a file for it. Unlinked says that it is about a name that is gone.
func (n *notifier) report(node *simdisk.Inode, e fileEvent, unlinked bool) {
	w := n.watchOf(node)
	if w == nil {
		return
	}
	wanted := w.mask&e.mask&syscall.IN_ALL_EVENTS != 0 && !(unlinked && w.mask&syscall.IN_EXCL_UNLINK != 0)
	if wanted {
		e.watch = w.number
		n.enqueue(e)
	}
	if e.mask == syscall.IN_DELETE_SELF || wanted && w.mask&syscall.IN_ONESHOT != 0 {
		n.remove(w)
	}
}

func (n *notifier) enqueue(e fileEvent) {
	switch {
	case len(n.queue) >= mostFileEvents && n.overflown:
		return
	case len(n.queue) >= mostFileEvents:
		e, n.overflown = fileEvent{watch: -1, mask: syscall.IN_Q_OVERFLOW}, true
	case len(n.queue) > 0 && n.queue[len(n.queue)-1] == e: // Linux merges such events
		return
	}
	n.queue = append(n.queue, e)
	n.events.changed(reading)
}

// size returns the length of an event. Its name is padded with at least one zero byte, to a multiple of the header.
func (e fileEvent) size() int {
	const header = syscall.SizeofInotifyEvent
	if e.name == "" {
		return header
	}
	return header + (len(e.name)/header+1)*header
}

// put writes an event to p, which has its size.
func (e fileEvent) put(p []byte) {
	clear(p)
	binary.NativeEndian.PutUint32(p, uint32(e.watch))
	binary.NativeEndian.PutUint32(p[4:], e.mask)
	binary.NativeEndian.PutUint32(p[8:], e.cookie)
	binary.NativeEndian.PutUint32(p[12:], uint32(len(p)-syscall.SizeofInotifyEvent))
	copy(p[syscall.SizeofInotifyEvent:], e.name)
}

// unread returns the size of all events in the queue.
func (n *notifier) unread() (size int) {
	for _, e := range n.queue {
		size += e.size()
	}
	return size
}

func (n *notifier) ready(on side) bool { return on == reading && len(n.queue) > 0 }

func (n *notifier) conditions() conditions { return canRead.when(n.ready(reading)) }

func (n *notifier) read(d *descriptor, p []byte) (int, syscall.Errno) {
	return n.events.retry(d.blocks(), reading, func() (int, syscall.Errno) {
		if len(n.queue) == 0 {
			return 0, syscall.EAGAIN
		}
		filled := 0
		for len(n.queue) > 0 && filled+n.queue[0].size() <= len(p) {
			e := n.queue[0]
			e.put(p[filled : filled+e.size()])
			filled += e.size()
			n.queue = n.queue[1:]
			n.overflown = n.overflown && e.mask != syscall.IN_Q_OVERFLOW
		}
		if filled == 0 {
			return 0, syscall.EINVAL
		}
		return filled, 0
	})
}

func (n *notifier) write(*descriptor, []byte) (int, syscall.Errno) { return 0, syscall.EBADF }

func (n *notifier) close() {
	k := n.kernel
	k.notifiers = slices.DeleteFunc(k.notifiers, func(other *notifier) bool { return other == n })
}
