package simdisk

import (
	"slices"
	"time"
)

// A Memory holds the contents of a file that a program has mapped. The program may
// change it at any time.
type Memory interface {
	// ReadAt fills p with the bytes at offset.
	ReadAt(p []byte, offset int)
	// WriteAt replaces the bytes at offset by p.
	WriteAt(p []byte, offset int)
	// Used returns the first part of the memory at offset or after it that may hold
	// anything but zeros. If there is none, from is beyond the end of the file.
	Used(offset int) (from, to int)
	// Clear makes the bytes [from, to) zero.
	Clear(from, to int)
}

// Map keeps the contents of the file in memory that is all zero, until [Inode.Unmap]
// or a crash. Each page that the program changes there is like a write, which
// becomes durable by a sync. After a crash, each page may have the old or the new
// contents, whatever the order of the changes. Map reads the file, so bits may rot.
func (n *Inode) Map(memory Memory) {
	s := n.subject()
	n.disk.accessed = true
	n.mayEvict(s, 0, n.size)
	n.data.each(func(offset int, p []byte) { n.rot(s, offset, offset+len(p)) })
	n.memory, n.disk.mapped, n.disk.ran = memory, append(n.disk.mapped, n), n.disk.now()
	n.data.each(func(offset int, p []byte) { memory.WriteAt(p, offset) })
}

// Unmap takes the contents of the file from the memory. It is not used any more.
func (n *Inode) Unmap() {
	n.collect(0, n.size)
	n.memory = nil
	n.disk.mapped = slices.DeleteFunc(n.disk.mapped, func(other *Inode) bool { return other == n })
}

// collectEvery is how often mapped files are compared. Nothing else tells when a page was changed, so its writeback may
// be late by as much, as on Linux.
const collectEvery = 5 * time.Second

// Run is called each time before a program runs, which may store into mapped files.
func (d *Disk) Run() {
	if len(d.mapped) == 0 {
		return
	}
	now := d.now()
	if now-d.collected >= collectEvery {
		d.collected = now
		for _, n := range d.mapped {
			n.collect(0, n.size)
		}
	}
	d.ran = now
}

// collectNewBlocks finds the stores into mapped files that need space.
func (d *Disk) collectNewBlocks() {
	for _, n := range d.mapped {
		for _, gap := range n.taken.gaps(blocksOf(0, n.size)) {
			n.collect(gap.from*pageSize, gap.to*pageSize)
			if used, _ := n.memory.Used(gap.from * pageSize); used >= gap.to*pageSize {
				continue
			}
			for _, hole := range n.taken.gaps(gap) { // it was only read, and need not be compared again
				n.memory.Clear(hole.from*pageSize, hole.to*pageSize)
			}
		}
	}
}

// Overdrawn reports whether a store into a mapped file has needed a block when none was free, since the last call.
func (d *Disk) Overdrawn() bool {
	if limited(&d.conditions) {
		d.collectNewBlocks()
	}
	overdrawn := d.overdrawn
	d.overdrawn = false
	return overdrawn
}

// load copies the bytes from offset on to p, as a program sees them.
func (n *Inode) load(p []byte, offset int) {
	if n.memory != nil {
		n.memory.ReadAt(p, offset)
		return
	}
	n.data.read(p, offset)
}

// clearEnd forgets what the program has stored behind the end of the file, in its last
// page, before the file grows.
func (n *Inode) clearEnd() {
	if n.memory != nil && n.size%pageSize != 0 {
		n.memory.Clear(n.size, n.size+pageSize-n.size%pageSize)
	}
}

// collect finds the pages with some of the bytes [from, to) that the program has
// changed in memory, and records them as writes.
func (n *Inode) collect(from, to int) {
	if n.memory == nil {
		return
	}
	to = min(to, n.size)
	for from -= from % pageSize; from < to; {
		used, end := n.memory.Used(from)
		end = min(end, to)
		for from = used - used%pageSize; from < end; {
			next := min(end, from+collectSize)
			n.compare(from, next)
			from = next
		}
	}
}

// collectSize is how many bytes of memory are compared at once.
const collectSize = 64 * pageSize

// compare records the pages from the first one on that have changed in memory.
func (n *Inode) compare(from, to int) {
	to = min((to+pageSize-1)/pageSize*pageSize, n.size)
	now := make([]byte, to-from)
	n.memory.ReadAt(now, from)
	for ; from < to; from += pageSize {
		page := now[:min(pageSize, len(now))]
		if !n.data.holds(page, from) {
			n.disk.overdrawn = n.disk.overdrawn || n.room(from, from+len(page)) == from
			n.record(page, from, n.disk.ran, true)
		}
		now = now[len(page):]
	}
}
