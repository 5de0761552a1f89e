package simdisk

import (
	"maps"
	"slices"
	"time"

	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// AfterCrash returns a new disk with what a power failure would leave of this one now, if it lost all that it may. This
// disk stays as it is, and makes no choice. The new one has no faults, and takes no time.
func (d *Disk) AfterCrash() *Disk {
	now := d.now()
	other := &Disk{
		source: choice.Zero{}, owner: d.owner, host: instant{}, subjects: make(map[string]*subject),
		conditions: storage.Conditions{Lose: choice.Always}, clock: func() time.Duration { return now },
		inodes: d.inodes, crashes: d.crashes,
		journal: journal{changes: d.changes, committed: d.committed, expected: d.expected},
	}
	c := cloner{other, make(map[*Inode]*Inode)}
	other.root = c.inode(d.root)
	for _, change := range d.unsynced {
		change.from.directory, change.to.directory = c.inode(change.from.directory), c.inode(change.to.directory)
		change.node, change.replaced, change.exchanged = c.inode(change.node), c.inode(change.replaced), c.inode(change.exchanged)
		other.unsynced = append(other.unsynced, change)
	}
	other.Crash()
	return other
}

// Blank returns a new disk like that of AfterCrash, without any file.
func (d *Disk) Blank() *Disk { return New(choice.Zero{}, d.owner, instant{}) }

// instant is the host of a disk that takes no time.
type instant struct{}

func (instant) Spend(time.Duration) {}

// A cloner copies inodes to another disk, with all that is not yet durable. None of them may be mapped.
type cloner struct {
	disk   *Disk
	copies map[*Inode]*Inode // nothing ranges over it
}

// inode returns the copy of an inode, which may be nil.
func (c cloner) inode(n *Inode) *Inode {
	if n == nil || c.copies[n] != nil {
		return c.copies[n]
	}
	clone := new(*n)
	c.copies[n] = clone
	clone.disk, clone.about, clone.parent = c.disk, nil, c.inode(n.parent)

	clone.data = n.data.clone()
	clone.pending, clone.old = slices.Clone(n.pending), slices.Clone(n.old)
	clone.removed = slices.Clone(n.removed)
	for i := range clone.removed {
		clone.removed[i].page = new(*n.removed[i].page)
	}

	clone.bad, clone.misplaced = slices.Clone(n.bad), slices.Clone(n.misplaced)
	clone.suspect, clone.unreadable = slices.Clone(n.suspect), slices.Clone(n.unreadable)
	clone.stale = maps.Clone(n.stale)
	for page, stale := range n.stale { //seedbed:allow each entry is copied on its own
		clone.stale[page] = slices.Clone(stale)
	}
	clone.taken, clone.written = slices.Clone(n.taken), slices.Clone(n.written)
	clone.reserved, clone.filled = slices.Clone(n.reserved), slices.Clone(n.filled)

	clone.entries = maps.Clone(n.entries)
	for _, name := range n.Names() {
		clone.entries[name] = c.inode(n.entries[name])
	}
	return clone
}

// Operations returns a number that grows with each operation and crash. While it stays the same, no data becomes less
// durable.
func (d *Disk) Operations() int { return d.operations + d.crashes }

// Flip damages the bits of one byte in a file of the root directory.
func (d *Disk) Flip(file string, offset int, bits byte) {
	d.root.entries[file].flip(offset, bits)
	d.corrupt = true
}
