package simdisk

import (
	"math"
	"slices"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/storage"
)

// Sync makes the contents and attributes of a file durable, or the names in a directory, as fsync does. If it returns
// an error, the bytes written since the last successful Sync may be lost in a crash, even if a later Sync succeeds.
func (n *Inode) Sync() error {
	if n.entries != nil {
		return n.syncNames()
	}
	return n.sync(0, math.MaxInt64, true)
}

// SyncRange makes the size of a file and the pages with its bytes [from, to) durable, as fdatasync does, and the name
// that it was created with: see [storage.Conditions.StrictNames].
func (n *Inode) SyncRange(from, to int64) error { return n.sync(from, to, false) }

// sync syncs a file and the names that this implies. All says whether it includes changes of the inode that reading the
// data does not depend on, such as a rename.
func (n *Inode) sync(from, to int64, all bool) error {
	d := n.disk
	n.collect(bounded(from), bounded(to))
	changes, needed := d.changes, n.createdAt
	if all {
		needed = max(needed, n.changedAt)
	}
	ignored, err := d.syncData(n, n.subject(), bounded(from), bounded(to))
	switch {
	case err != nil || ignored || d.conditions.StrictNames:
	case d.conditions.UnorderedNames:
		d.settleName(n, changes)
	default:
		d.commit(needed)
		d.expectCommit(n, changes)
	}
	return err
}

// syncData makes the writes durable that were made before it. Those that others make while it waits for the disk are
// not safe. If the disk ignores the sync, it makes nothing durable.
func (d *Disk) syncData(n *Inode, s *subject, from, to int) (ignored bool, err error) {
	writes := n.writes
	s.syncs++
	d.spend(s, d.conditions.SyncLatency)
	from, to = n.splitAround(from, to)
	switch {
	case s.sync.Occurs(d.conditions.SyncFailure):
		err = storage.ErrIO
		n.drop(s, writes, from, to)
	case d.ignores(s):
		ignored = true
	default:
		count := n.before(writes)
		n.misdirect(s, count, from, to)
		for i := range n.pending[:count] {
			if w := &n.pending[i]; w.dropped || w.within(from, to) {
				n.store(w)
				n.lastSynced = extent{w.offset, w.end()}
			}
		}
		n.settle()
	}
	d.report(opkind.Sync, s.name, 0, err)
	return ignored, err
}

// AwaitFlush is like Flush, but writing the pages may fail, which counts among the Failures.
// Unlike a sync, it does not use the device if no page is dirty.
func (n *Inode) AwaitFlush(start, stop int64) {
	from, to := bounded(start), bounded(stop)
	d, s := n.disk, n.subject()
	n.collect(from, to)
	from, to = n.splitAround(from, to)
	dirty := func(w unsyncedWrite) bool { return w.isDirty() && w.within(from, to) }
	if slices.ContainsFunc(n.pending, dirty) && s.sync.Occurs(d.conditions.SyncFailure) {
		n.drop(s, n.writes, from, to)
		d.report(opkind.Sync, s.name, 0, storage.ErrIO)
		return
	}
	n.flush(from, to)
}

// WriteOut is what a sync does that has an earlier error to report: it is like Flush, but may fail like a sync.
func (n *Inode) WriteOut(start, stop int64) {
	from, to := bounded(start), bounded(stop)
	d, s := n.disk, n.subject()
	n.collect(from, to)
	if s.sync.Occurs(d.conditions.SyncFailure) {
		from, to = n.splitAround(from, to)
		n.drop(s, n.writes, from, to)
	} else {
		n.flush(from, to)
	}
	d.report(opkind.Sync, s.name, 0, storage.ErrIO)
}

// syncNames makes all creations, renames and removals in a directory durable.
func (n *Inode) syncNames() error {
	d, s := n.disk, n.subject()
	changes := d.changes
	s.syncs++
	d.spend(s, d.conditions.SyncLatency)
	var err error
	switch {
	case s.sync.Occurs(d.conditions.SyncFailure):
		err = storage.ErrIO
	case d.ignores(s):
	case journaled(&d.conditions):
		d.commit(changes)
	default:
		if d.settle(directorySet{n}, changes); !d.conditions.StrictNames {
			d.settleName(n, changes)
		}
	}
	d.report(opkind.Sync, s.name, 0, err)
	return err
}

// ignores reports whether the disk ignores a sync of s.
func (d *Disk) ignores(s *subject) bool {
	if !s.ignore.Occurs(d.conditions.SyncIgnored) {
		return false
	}
	d.corrupt = true
	d.report(opkind.Ignore, s.name, 0, nil)
	return true
}

// Syncs returns how often each file and directory has been synced, by its path.
func (d *Disk) Syncs() map[string]int64 {
	counts := make(map[string]int64)
	for path, s := range d.subjects { //seedbed:allow the result is a map too
		if s.syncs > 0 {
			counts[path] = s.syncs
		}
	}
	return counts
}
