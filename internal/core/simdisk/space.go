package simdisk

import (
	"slices"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/storage"
)

// An allocation says which blocks a file has.
type allocation struct {
	taken    extents   // those that take space: the written and the reserved ones
	written  extents   // those with data, in the page cache or on the disk
	reserved extents   // those that were allocated in advance
	filled   extents   // those with data on the disk, before the pending writes
	blocks   int       // the number of taken ones
	first    [3]extent // for taken, written and filled, since most files have one extent

	opens     int   // see [Inode]
	installed int   // 1 + the number of blocks that it had when it was installed, which don't count; else 0
	charged   Space // its share of Disk.used
	crashes   int   // of the disk, when it was charged
}

// take lets blocks take space.
func (n *Inode) take(blocks extent) {
	if added := n.taken.add(blocks); added > 0 {
		n.blocks += added
		n.account()
	}
}

// free gives blocks back.
func (n *Inode) free(blocks extent) {
	n.written.remove(blocks)
	n.reserved.remove(blocks)
	n.unreadable.remove(blocks)
	n.blocks -= n.taken.remove(blocks)
	n.account()
}

// retake finds the space of a file after a crash. Reservations are durable at once.
func (n *Inode) retake() {
	n.written, n.taken, n.blocks = slices.Clone(n.filled), nil, 0
	for _, blocks := range slices.Concat(n.written, n.reserved) {
		n.blocks += n.taken.add(blocks)
	}
}

// account brings the file's share of the used space up to date.
func (n *Inode) account() {
	d := n.disk
	if n.crashes != d.crashes { // a crash begins the sum anew
		n.crashes, n.charged, n.opens = d.crashes, Space{}, 0
	}
	var share Space
	switch {
	case n.links <= 0 && n.opens <= 0:
	case n.installed > 0:
		n.installed = min(n.installed, n.blocks+1)
		share.Blocks = int64(n.blocks + 1 - n.installed)
	case n.entries != nil:
		share = Space{Blocks: 1, Inodes: 1}
	default:
		share = Space{Blocks: int64(n.blocks), Inodes: 1}
	}
	d.used.Blocks += share.Blocks - n.charged.Blocks
	d.used.Inodes += share.Inodes - n.charged.Inodes
	n.charged = share
}

// limited reports whether the disk can run out of blocks.
func limited(c *storage.Conditions) bool { return c.Full || c.Capacity > 0 }

// Space returns the size of the disk and what is free. Without a limit, half of a large disk is always free.
func (d *Disk) Space() (size, free Space) {
	c := &d.conditions
	size = Space{Blocks: 1 << 40 / pageSize, Inodes: 1 << 26}
	free = Space{Blocks: size.Blocks / 2, Inodes: size.Inodes / 2}
	if c.Capacity > 0 {
		size.Blocks = c.Capacity / pageSize
		free.Blocks = max(size.Blocks-d.used.Blocks, 0)
	}
	if c.Inodes > 0 {
		size.Inodes, free.Inodes = c.Inodes, max(c.Inodes-d.used.Inodes, 0)
	}
	if c.Full {
		free.Blocks = 0
	}
	return size, free
}

// fits reports whether there is room to give a file or directory a name. Node is nil for a new file.
func (d *Disk) fits(node *Inode) bool {
	_, free := d.Space()
	switch {
	case d.conditions.Full:
		return false
	case node != nil && (node.links > 0 || node.opens > 0):
		return true
	}
	return free.Inodes > 0 && (node == nil || node.entries == nil || free.Blocks > 0)
}

// room returns where the part of the bytes [from, to) ends for which the disk has blocks.
func (n *Inode) room(from, to int) int {
	if !limited(&n.disk.conditions) {
		return to
	}
	_, free := n.disk.Space()
	for _, gap := range n.taken.gaps(blocksOf(from, to)) {
		if int64(gap.to-gap.from) > free.Blocks {
			return max(from, (gap.from+int(free.Blocks))*pageSize)
		}
		free.Blocks -= int64(gap.to - gap.from)
	}
	return to
}

// writable is room for a write. The [storage.Disk] of a node that is [storage.Conditions.Full] takes no write that extends a file.
func (n *Inode) writable(from, to int) int {
	full := n.disk.conditions.Full
	switch {
	case full && n.portable && to <= n.size:
		return to
	case full && n.portable:
		return from
	}
	end := n.room(from, to)
	if end < to && !full && !n.portable && min(to, (end/pageSize+1)*pageSize) > n.size {
		// ext4 cleans up after a failed append by freeing all blocks beyond the end of the file, and tries again.
		size := n.size
		if end > from {
			size = max(size, end)
		}
		n.free(blocksAfter(size))
		end = n.room(from, to)
	}
	return end
}

// reserve reserves blocks for the bytes [from, to), as far as there is room, and returns where that ends.
func (n *Inode) reserve(from, to int) int {
	to = n.room(from, to)
	n.reserved.add(blocksOf(from, to))
	n.take(blocksOf(from, to))
	return to
}

// Allocate reserves blocks for the bytes [start, stop), and extends the file if grow is set. If the disk fills up, the
// blocks that it has found stay reserved.
func (n *Inode) Allocate(start, stop int64, grow bool) error {
	from, to := bounded(start), bounded(stop)
	d, s := n.disk, n.subject()
	grows := grow && to > n.size
	if grows {
		d.spend(s, d.conditions.WriteLatency)
	}
	var err error
	if d.fails(s, opkind.Metadata) {
		err = storage.ErrIO
	} else {
		missing := !n.taken.covers(blocksOf(from, to))
		end := n.reserve(from, to)
		if end < to {
			err = storage.ErrFull
		}
		if grow && end > max(from, n.size) {
			n.truncate(end)
		} else if missing && end > from {
			n.changedAt, n.createdAt = d.changes, d.changes
		}
		if grow && !grows && end > from && len(n.pending) > 0 && n.pending[0].oldSize < end {
			n.journalSize(end)
		}
	}
	if grows || err != nil {
		d.report(opkind.Truncate, s.name, to, err)
	}
	return err
}

// journalSize puts a size into the journal that so far only the page cache has reached.
func (n *Inode) journalSize(size int) {
	n.disk.changes++
	n.record(nil, size, n.disk.now(), false)
	w := &n.pending[len(n.pending)-1]
	w.metadata, w.clean, w.sized = true, true, n.disk.changes
}

// Punch makes the bytes [start, stop) zero, and frees the whole blocks among them unless keep is set.
// Freeing blocks is a change of the journal. The rest is like a write of zeros.
func (n *Inode) Punch(start, stop int64, keep bool) error {
	from, to := bounded(start), bounded(stop)
	d, s := n.disk, n.subject()
	d.spend(s, d.conditions.WriteLatency)
	if d.fails(s, opkind.Write) {
		d.report(opkind.Write, s.name, 0, storage.ErrIO)
		return storage.ErrIO
	}
	n.collect(min(from, n.size), min(to, n.size))
	zeroed, whole := 0, extent{blocksFor(from), to / pageSize}
	zero := func(from, to int, frees bool) {
		for _, blocks := range slices.Clone(n.holding()) {
			begin, end := max(from, blocks.from*pageSize), min(to, blocks.to*pageSize, n.size)
			if begin >= end {
				continue
			}
			n.write(make([]byte, end-begin), begin)
			if w := &n.pending[len(n.pending)-1]; frees {
				w.hole, w.metadata, w.clean, w.due = true, true, true, d.now()+n.commitAfter()
			}
			zeroed += end - begin
		}
	}
	if keep || whole.from >= whole.to {
		zero(from, to, false)
	} else {
		zero(from, whole.from*pageSize, false)
		zero(whole.to*pageSize, to, false)
		d.changes++
		n.changedAt = d.changes
		zero(whole.from*pageSize, whole.to*pageSize, true)
	}
	if !keep && whole.from < whole.to {
		n.free(whole)
	}
	d.reportDestruction(Operation{Op: opkind.Write, File: s.name, Bytes: zeroed}, zeroed)
	return nil
}

// holding returns the blocks that may have anything but zeros in the page cache.
func (n *Inode) holding() extents {
	if n.failed { // which has turned written blocks into reserved ones
		return n.taken
	}
	return n.written
}
