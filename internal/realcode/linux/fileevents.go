//go:build linux && (amd64 || arm64)

package linux

import (
	"slices"
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

// This file tells the instances of inotify what happens to files, in the order in which Linux does.

// notify reports an event to those who watch a file or directory.
func (k *Kernel) notify(node *simdisk.Inode, e fileEvent) {
	for _, n := range k.notifiers {
		n.report(node, e, false)
	}
}

// eventOf returns the mask of an event that is about a file or directory.
func eventOf(node *simdisk.Inode, event uint32) uint32 {
	if node.Mode.IsDir() {
		return event | syscall.IN_ISDIR
	}
	return event
}

// notifyUse reports what is done with a file, both to its own watches and to those of its directory.
func (k *Kernel) notifyUse(node *simdisk.Inode, event uint32) {
	for _, n := range k.notifiers {
		mask, unlinked := eventOf(node, event), node.Links() == 0
		if node.Parent() != node {
			n.report(node.Parent(), fileEvent{mask: mask, name: node.Name()}, unlinked)
		}
		n.report(node, fileEvent{mask: mask}, unlinked)
	}
}

// notifyLinked reports that a file has got a name.
func (k *Kernel) notifyLinked(directory *simdisk.Inode, name string, node *simdisk.Inode) {
	k.notify(node, fileEvent{mask: syscall.IN_ATTRIB}) // its number of links; a new file has no watch yet
	k.notify(directory, fileEvent{mask: eventOf(node, syscall.IN_CREATE), name: name})
}

// notifyRemoved reports that a file has lost a name.
func (k *Kernel) notifyRemoved(at location) {
	if !at.node.Mode.IsDir() {
		k.notify(at.node, fileEvent{mask: syscall.IN_ATTRIB})
	}
	k.notifyIfGone(at.node)
	k.notify(at.directory, fileEvent{mask: eventOf(at.node, syscall.IN_DELETE), name: at.name})
}

// notifyRenamed reports that a file has moved, and has replaced the one at the new place or changed places with it.
func (k *Kernel) notifyRenamed(from, to location, exchanged bool) {
	k.renames++ // the cookie that joins the two halves
	k.notify(from.directory, fileEvent{mask: eventOf(from.node, syscall.IN_MOVED_FROM), cookie: k.renames, name: from.name})
	k.notify(to.directory, fileEvent{mask: eventOf(from.node, syscall.IN_MOVED_TO), cookie: k.renames, name: to.name})
	replaced := to.node != nil && !exchanged
	if replaced {
		k.notify(to.node, fileEvent{mask: eventOf(to.node, syscall.IN_ATTRIB)})
	}
	k.notify(from.node, fileEvent{mask: syscall.IN_MOVE_SELF})
	if replaced {
		k.notifyIfGone(to.node)
	}
	if exchanged {
		from.node = nil
		k.notifyRenamed(to, from, false)
	}
}

// notifyClosed reports that the last reference to an open file is gone.
func (k *Kernel) notifyClosed(d *descriptor, node *simdisk.Inode) {
	switch {
	case d.writable():
		k.notifyUse(node, syscall.IN_CLOSE_WRITE)
	case d.readable():
		k.notifyUse(node, syscall.IN_CLOSE_NOWRITE)
	}
	k.notifyIfGone(node)
}

// notifyIfGone ends the watches of a file that has no name, unless it is still open.
func (k *Kernel) notifyIfGone(node *simdisk.Inode) {
	if len(k.notifiers) == 0 || node.Links() > 0 {
		return
	}
	holds := func(number int) bool { return k.descriptor(number).inode() == node }
	if !slices.ContainsFunc(k.descriptors.numbers(), holds) {
		k.notify(node, fileEvent{mask: syscall.IN_DELETE_SELF})
	}
}
