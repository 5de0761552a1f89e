package simdisk

import (
	"slices"
	"time"
)

// These are Linux's defaults. Nothing happens at these times: what is due is made durable when that matters.
const (
	writeBackAfter = 30 * time.Second // vm.dirty_expire_centisecs, and the interval of the logs of XFS and Btrfs
	commitAfter    = 5 * time.Second  // the interval of ext4's journal
)

func (d *Disk) now() time.Duration {
	if d.clock == nil {
		return 0
	}
	return d.clock()
}

// commitAfter returns how long a change of the file's metadata can be lost.
func (n *Inode) commitAfter() time.Duration {
	if n.journaled() {
		return commitAfter
	}
	return writeBackAfter
}

// expire makes the writes durable that are due.
func (n *Inode) expire(now time.Duration) {
	for i := range n.pending {
		if w := &n.pending[i]; w.due <= now {
			n.store(w)
		}
	}
	n.settle()
}

// age limits the memory of a file that is never synced. It lets writes be overdue, so that each call of expire is worth
// its time.
func (n *Inode) age(now time.Duration) {
	if len(n.pending) > 0 && n.pending[0].due+writeBackAfter <= now {
		n.expire(now)
	}
}

// expireNames makes the changes of names durable that are due.
func (d *Disk) expireNames() {
	for now := d.now(); len(d.unsynced) > 0 && d.unsynced[0].due <= now; {
		d.commit(d.unsynced[0].number + 1)
	}
}

// flush begins to write the pages with some of the bytes [from, to). They are durable after the next commit.
func (n *Inode) flush(from, to int) {
	n.collect(from, to)
	from, to = n.splitAround(from, to)
	for i := range n.pending {
		if w := &n.pending[i]; !w.dropped && !w.clean && w.within(from, to) {
			w.clean, w.due = true, min(w.due, n.disk.now()+commitAfter)
		}
	}
}

// flushForRename is called when the file has replaced another one. If it has data without blocks, ext4 has begun
// to write it just before (auto_da_alloc), so its size is as durable as the rename.
func (n *Inode) flushForRename() {
	n.collect(0, everything)
	delayed := func(w unsyncedWrite) bool {
		return !w.clean && !w.dropped && !n.filled.covers(w.blocks()) && !n.reserved.covers(w.blocks())
	}
	if !slices.ContainsFunc(n.pending, delayed) {
		return
	}
	n.flush(0, everything)
	for i := range n.pending {
		if w := &n.pending[i]; w.metadata && !w.truncate && w.sized == 0 {
			w.sized = n.disk.changes
		}
	}
}

// flushForClose is called when a descriptor of the file is closed. If the file was truncated to nothing, ext4 takes it
// for one that is being replaced, and begins to write it (auto_da_alloc).
func (n *Inode) flushForClose() {
	if n.emptied && n.journaled() {
		n.flush(0, everything)
	}
	n.emptied = false
}

// WriteBack makes everything durable that was written or changed before the last call
// of WriteBack, as a kernel does from time to time. It takes no time and has no faults.
// The disks of a world need no such calls: they write back what is 30 seconds old.
func (d *Disk) WriteBack() {
	d.commit(d.expiring)
	for _, n := range d.inventory() {
		n.collect(0, n.size)
		for i := range n.pending[:n.before(n.expiring)] {
			n.store(&n.pending[i])
		}
		n.settle()
		n.expiring = n.writes
	}
	d.expiring = d.changes
}
