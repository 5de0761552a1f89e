package simdisk

import (
	"maps"
	"slices"
)

// Snapshot returns a function that puts the disk back to the files that it has now, as if they had been synced. It may
// be called once, while the machine is off.
func (d *Disk) Snapshot() (restore func()) {
	saved := d.root.copyTree(nil, make(map[*Inode]*Inode))
	return func() {
		d.Crash() // which leaves no pending change that refers to the files of now
		d.root = saved
		d.Crash() // which counts the space of the files of then
	}
}

// CopyFiles returns a copy of the root directory and all below it, as the page cache has them.
func (d *Disk) CopyFiles() *Inode { return d.root.copyTree(nil, make(map[*Inode]*Inode)) }

// EachPart calls f with the parts of a file that are no holes. No fault affects that, and it takes no time.
func (n *Inode) EachPart(f func(offset int, data []byte)) { n.data.each(f) }

// copyTree returns a durable copy of a file as the page cache has it, or of a directory and all below it. Copies has
// those that were made so far, so that a file with several names stays one.
func (n *Inode) copyTree(parent *Inode, copies map[*Inode]*Inode) *Inode {
	if known := copies[n]; known != nil {
		return known
	}
	c := &Inode{
		Attributes: n.Attributes, number: n.number, disk: n.disk,
		links: n.links, parent: parent, name: n.name, size: n.size,
		pinned: n.pinned, portable: n.portable, extended: n.extended,
	}
	copies[n] = c
	c.blocks, c.installed = n.blocks, n.installed

	if n.memory != nil {
		n.collect(0, n.size) // the program's stores into its mapping
	}
	c.data = n.data.clone()
	c.taken, c.reserved = slices.Clone(n.taken), slices.Clone(n.reserved)
	c.written, c.filled = slices.Clone(n.written), slices.Clone(n.written)

	if n.entries != nil {
		c.entries = make(map[string]*Inode)
	}
	for _, name := range slices.Sorted(maps.Keys(n.entries)) {
		c.entries[name] = n.entries[name].copyTree(c, copies)
	}
	return c
}
