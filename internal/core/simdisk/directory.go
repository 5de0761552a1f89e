package simdisk

import (
	"errors"
	"slices"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/storage"
)

// Errors that only a tree of directories has.
var (
	ErrExist    = errors.New("file already exists")
	ErrNotEmpty = errors.New("directory is not empty")
)

// Root returns the root directory. The files of [storage.Disk] are in it.
func (d *Disk) Root() *Inode { return d.root }

// Entry returns the file or directory with a name in a directory, or nil.
func (n *Inode) Entry(name string) *Inode { return n.entries[name] }

// Names returns the names in a directory, sorted.
func (n *Inode) Names() []string {
	var names []string
	for name := range n.entries {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}

// Parent returns the directory that contains a directory. That of the root is the
// root.
func (n *Inode) Parent() *Inode {
	if n.parent == nil {
		return n
	}
	return n.parent
}

// Name returns the name that n was last given.
func (n *Inode) Name() string { return n.name }

// Install gives a file or directory a name that is durable at once, without time
// or faults, as if it had been there from the beginning. It takes none of the disk's capacity.
func (n *Inode) Install(name string, node *Inode) {
	node.installed = node.blocks + 1
	n.disk.apply(nameChange{to: place{n, name}, node: node, replaced: n.entries[name]})
}

// IsAsInstalled reports whether [Inode.Install] has given the file its name, and nobody has written to it since.
func (n *Inode) IsAsInstalled() bool { return n.installed > 0 && n.writes == 0 }

// Link gives a file or directory a name in the directory n. A directory can have
// only one.
func (n *Inode) Link(name string, node *Inode) error {
	d := n.disk
	s := d.subject(n.prefix() + name)
	d.spend(s, d.conditions.WriteLatency)
	var err error
	switch {
	case n.links == 0:
		err = storage.ErrNotExist
	case n.entries[name] != nil:
		err = ErrExist
	case d.fails(s, opkind.Metadata):
		err = storage.ErrIO
	case !d.fits(node):
		err = storage.ErrFull
	default:
		d.change(nameChange{to: place{n, name}, node: node})
	}
	d.report(opkind.Create, s.name, 0, err)
	return err
}

// Remove removes a name from the directory n. That of a directory can only be
// removed if it is empty.
func (n *Inode) Remove(name string) error {
	d := n.disk
	d.spend(n.subject(), d.conditions.WriteLatency)
	node := n.entries[name]
	lost := node.lostWithName()
	var err error
	switch {
	case node == nil:
		err = storage.ErrNotExist
	case len(node.entries) > 0:
		err = ErrNotEmpty
	case d.fails(n.subject(), opkind.Metadata):
		err = storage.ErrIO
	default:
		d.change(nameChange{from: place{n, name}, node: node})
	}
	d.reportDestruction(Operation{Op: opkind.Remove, File: n.prefix() + name, Err: err}, lost)
	return err
}

// Rename moves a name from the directory n to another one, or changes it. It
// replaces the file or empty directory with the new name if there is one.
func (n *Inode) Rename(from string, directory *Inode, to string) error {
	d := n.disk
	d.spend(n.subject(), d.conditions.WriteLatency)
	node, replaced := n.entries[from], directory.entries[to]
	if replaced == node {
		replaced = nil
	}
	lost := replaced.lostWithName()
	var err error
	switch {
	case node == nil || directory.links == 0:
		err = storage.ErrNotExist
	case replaced != nil && len(replaced.entries) > 0:
		err = ErrNotEmpty
	case d.fails(n.subject(), opkind.Metadata):
		err = storage.ErrIO
	default:
		d.change(nameChange{from: place{n, from}, to: place{directory, to}, node: node, replaced: replaced})
		if replaced != nil && node.journaled() {
			node.flushForRename()
		}
	}
	if d.observe != nil {
		d.reportDestruction(Operation{Op: opkind.Rename, File: n.prefix() + from, To: directory.prefix() + to, Err: err}, lost)
	}
	return err
}

// Exchange swaps a file or directory of the directory n with one of another. After a crash, both have their old names or
// both their new ones.
func (n *Inode) Exchange(from string, directory *Inode, to string) error {
	d := n.disk
	d.spend(n.subject(), d.conditions.WriteLatency)
	node, other := n.entries[from], directory.entries[to]
	var err error
	switch {
	case node == nil || other == nil:
		err = storage.ErrNotExist
	case d.fails(n.subject(), opkind.Metadata):
		err = storage.ErrIO
	default:
		d.change(nameChange{from: place{n, from}, to: place{directory, to}, node: node, exchanged: other})
	}
	if d.observe != nil {
		d.observe(Operation{Op: opkind.Rename, File: n.prefix() + from, To: directory.prefix() + to, Exchanged: true, Err: err})
	}
	return err
}

// prefix returns what the paths of files in a directory begin with.
func (n *Inode) prefix() string {
	if n == n.disk.root {
		return ""
	}
	return n.path()
}

// inventory returns each file and directory that has a name once, in the order of their paths.
func (d *Disk) inventory() []*Inode {
	all := []*Inode{d.root}
	var linked []*Inode // those with several names
	var visit func(directory *Inode)
	visit = func(directory *Inode) {
		for _, name := range directory.Names() {
			n := directory.entries[name]
			if n.parent.entries[n.name] != n { // one of several names is gone
				n.move(place{directory, name})
			}
			if n.links > 1 {
				if slices.Contains(linked, n) {
					continue
				}
				linked = append(linked, n)
			}
			if all = append(all, n); len(n.entries) > 0 {
				visit(n)
			}
		}
	}
	visit(d.root)
	return all
}
