package simdisk

import (
	"math"
	"time"

	"seedbed.example/internal/core/opkind"
)

// ObserveOperations is [Disk.Observe] with all facts. Data is valid only during the call.
func (d *Disk) ObserveOperations(f func(Operation)) { d.observe = f }

// SetClock gives the disk the virtual time. Without it, nothing gets old enough to be written back or evicted.
func (d *Disk) SetClock(now func() time.Duration) { d.clock = now }

// OnFailure calls f for each operation that fails because of ReadFailure ("read"), WriteFailure ("write") or
// MetadataFailure ("metadata") of the conditions.
func (d *Disk) OnFailure(f func(class opkind.ID)) { d.onFailure = f }

// Idle reports whether nothing was ever changed on the disk, or read from it.
func (d *Disk) Idle() bool { return !d.accessed && d.changes == 0 }

// Opened reports whether Open has been called.
func (d *Disk) Opened() bool { return d.opened }

// Damaged reports whether a crash or a full disk has ever left only a part of a write.
func (d *Disk) Damaged() bool { return d.damaged }

// LostSector reports whether a sector has become unreadable at some time.
func (d *Disk) LostSector() bool { return d.lostSector }

// Failures returns how many syncs of the data of any file have failed.
func (d *Disk) Failures() int { return d.failures }

// Used returns what the files and directories take.
func (d *Disk) Used() Space {
	d.collectNewBlocks()
	return d.used
}

// Order returns the seed of the hash by which directories are listed, or 0 if they are sorted by name.
func (d *Disk) Order() uint64 {
	if d.order == nil {
		d.order = new(d.stream("disk directory order", Root).N(1 << 32))
	}
	return *d.order
}

// Open keeps the space of a file in use until Close, even if the file has no name.
func (n *Inode) Open() {
	n.account() // which forgets those who had it open before a crash
	n.opens++
	n.account()
}

// Close ends what Open has begun.
func (n *Inode) Close() {
	n.flushForClose()
	n.opens--
	n.account()
}

// Write writes p at an offset, or at the end of the file if that is negative. It returns how many bytes it has
// written, also with an error, and where they end.
func (n *Inode) Write(p []byte, offset int64) (int, int64, error) {
	return n.disk.write(n, n.subject(), p, offset)
}

// SyncAll is like SyncRange, but includes all metadata of the file, as Sync does.
func (n *Inode) SyncAll(from, to int64) error { return n.sync(from, to, true) }

// Flush begins to write the pages with some of the bytes [from, to), but does not make them durable.
func (n *Inode) Flush(from, to int64) { n.flush(bounded(from), bounded(to)) }

// Evict drops the clean pages among the bytes [from, to) from the page cache, or some if it is only advised.
func (n *Inode) Evict(from, to int64, advised bool) {
	n.evict(bounded(from), bounded(to), advised)
}

// Failures returns how many syncs of the file's data have failed.
func (n *Inode) Failures() int { return n.failures }

// Pin keeps a file in the page cache until it is written, so that no fault affects reading it.
func (n *Inode) Pin() { n.pinned = true }

// Touch notes that attributes have changed, so that the next fsync commits the journal.
func (n *Inode) Touch() { n.changedAt = n.disk.changes }

// Extended returns the extended attributes, as the kernel encodes them.
func (n *Inode) Extended() *string { return &n.extended }

// everything is an offset beyond the end of each file, which can still be rounded up to a page.
const everything = math.MaxInt &^ (2*pageSize - 1)

func bounded(offset int64) int { return int(min(max(offset, 0), everything)) }
