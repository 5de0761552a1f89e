package storage

import (
	"maps"
	"slices"
)

// Root returns the root directory. The files of [Disk] are in it.
func (d *Simulated) Root() *Inode { return d.root }

// Entry returns the file or directory with a name in a directory, or nil.
func (n *Inode) Entry(name string) *Inode { return n.entries[name] }

// Names returns the names in a directory, sorted.
func (n *Inode) Names() []string { return slices.Sorted(maps.Keys(n.entries)) }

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
// or faults, as if it had been there from the beginning.
func (n *Inode) Install(name string, node *Inode) {
	n.disk.apply(nameChange{to: place{n, name}, node: node, replaced: n.entries[name]})
}

// Fill writes the contents of a file that is to be installed.
func (n *Inode) Fill(data []byte) { n.put(data, 0) }

// Link gives a file or directory a name in the directory n. A directory can have
// only one.
func (n *Inode) Link(name string, node *Inode) error {
	d := n.disk
	s := d.subject(n.prefix() + name)
	d.spend(s, d.conditions.WriteLatency)
	var err error
	switch {
	case n.links == 0:
		err = ErrNotExist
	case n.entries[name] != nil:
		err = ErrExist
	case d.conditions.Full:
		err = ErrFull
	default:
		d.change(nameChange{to: place{n, name}, node: node})
	}
	d.report("create", s.name, 0, err)
	return err
}

// Remove removes a name from the directory n. That of a directory can only be
// removed if it is empty.
func (n *Inode) Remove(name string) error {
	d := n.disk
	d.spend(n.subject(), d.conditions.WriteLatency)
	node := n.entries[name]
	var err error
	switch {
	case node == nil:
		err = ErrNotExist
	case len(node.entries) > 0:
		err = ErrNotEmpty
	default:
		d.change(nameChange{from: place{n, name}, node: node})
	}
	d.report("remove", n.prefix()+name, 0, err)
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
	var err error
	switch {
	case node == nil || directory.links == 0:
		err = ErrNotExist
	case replaced != nil && len(replaced.entries) > 0:
		err = ErrNotEmpty
	default:
		d.change(nameChange{from: place{n, from}, to: place{directory, to}, node: node, replaced: replaced})
	}
	d.report("rename", n.prefix()+from+" to "+directory.prefix()+to, 0, err)
	return err
}

// Exchange swaps a file or directory of the directory n with one of another. After a
// crash, both have their old names or both their new ones.
func (n *Inode) Exchange(from string, directory *Inode, to string) error {
	d := n.disk
	d.spend(n.subject(), d.conditions.WriteLatency)
	node, other := n.entries[from], directory.entries[to]
	var err error
	if node == nil || other == nil {
		err = ErrNotExist
	} else {
		d.change(nameChange{from: place{n, from}, to: place{directory, to}, node: node, exchanged: other})
	}
	d.report("rename", n.prefix()+from+" to "+directory.prefix()+to+" and back", 0, err)
	return err
}

// prefix returns what the paths of files in a directory begin with.
func (n *Inode) prefix() string {
	if n == n.disk.root {
		return ""
	}
	return n.path()
}

// syncNames makes all creations, renames and removals in a directory durable.
func (n *Inode) syncNames() error {
	d, s := n.disk, n.subject()
	changes := d.changes
	d.spend(s, d.conditions.SyncLatency)
	var err error
	if s.sync.Occurs(d.conditions.SyncFailure) {
		err = ErrIO
	} else if !d.ignores(s) {
		d.settle(directorySet{n}, changes)
	}
	d.report("sync", s.name, 0, err)
	return err
}

// A nameChange is a change of a directory that is not durable: a creation
// (without from), a rename, or a removal (without to).
type nameChange struct {
	from, to  place
	node      *Inode
	replaced  *Inode // the file that had the name to before
	exchanged *Inode // or the one that had it and gets the name from
	number    int    // of all changes of the disk
}

// String describes the change as an operation: "rename a to b".
func (c *nameChange) String() string {
	path := func(p place) string { return p.directory.prefix() + p.name }
	switch {
	case c.from.directory == nil:
		return "create " + path(c.to)
	case c.to.directory == nil:
		return "remove " + path(c.from)
	}
	return "rename " + path(c.from) + " to " + path(c.to)
}

// A place is a name in a directory.
type place struct {
	directory *Inode
	name      string
}

// directories returns the directories that a change concerns, nil if there are fewer:
// the one that has or had the name, the one that it was moved from, and one that is
// gone. Its changes must not be lost, because what was moved out of it would be lost
// with it.
func (c *nameChange) directories() (concerned [3]*Inode) {
	gone := c.replaced
	if c.to.directory == nil {
		gone, concerned[0] = c.node, c.from.directory
	} else {
		concerned[0], concerned[1] = c.to.directory, c.from.directory
	}
	if gone != nil && gone.entries != nil {
		concerned[2] = gone
	}
	return concerned
}

// A directorySet is a set of directories.
type directorySet []*Inode

// concerned reports whether a change concerns one of the directories.
func (s directorySet) concerned(c *nameChange) bool {
	for _, d := range c.directories() {
		if d != nil && slices.Contains(s, d) {
			return true
		}
	}
	return false
}

// add adds the directories that a change concerns.
func (s *directorySet) add(c *nameChange) {
	for _, d := range c.directories() {
		if d != nil && !slices.Contains(*s, d) {
			*s = append(*s, d)
		}
	}
}

// change changes names until a crash may undo it.
func (d *Simulated) change(c nameChange) {
	d.apply(c)
	c.number = d.changes
	d.changes++
	d.unsynced = append(d.unsynced, c)
}

func (d *Simulated) apply(c nameChange) {
	if c.from.directory != nil {
		delete(c.from.directory.entries, c.from.name)
		c.node.links--
	}
	if c.replaced != nil {
		c.replaced.links--
	}
	if c.to.directory != nil {
		c.to.directory.entries[c.to.name] = c.node
		c.node.links++
		c.node.move(c.to)
	}
	if c.exchanged != nil {
		c.from.directory.entries[c.from.name] = c.exchanged
		c.exchanged.move(c.from)
	}
}

// move notes the path of a file or directory.
func (n *Inode) move(to place) {
	if n.entries != nil && n.parent != nil {
		n.disk.moves++ // the paths of all files below change
	}
	n.parent, n.name, n.about = to.directory, to.name, nil
}

// settle makes the changes of directories durable that are among the first count changes
// of the disk. If one of them concerns another directory, earlier changes of that one
// become durable too: else a file that was moved might be in neither.
func (d *Simulated) settle(directories directorySet, count int) {
	kept := len(d.unsynced)
	for i := len(d.unsynced) - 1; i >= 0; i-- {
		c := d.unsynced[i]
		if c.number < count && directories.concerned(&c) {
			directories.add(&c)
		} else {
			kept--
			d.unsynced[kept] = c
		}
	}
	d.unsynced = slices.Delete(d.unsynced, 0, kept)
}

// crashNames undoes, in each directory, the changes of names from the first one
// that is lost.
func (d *Simulated) crashNames() {
	var lost []nameChange
	var directories directorySet // that have lost changes
	for _, c := range d.unsynced {
		if !directories.concerned(&c) {
			s := c.directories()[0].subject()
			if !s.crash.Occurs(d.conditions.Lose) {
				continue
			}
		}
		if d.observe != nil {
			d.report("undo", c.String(), 0, nil)
		}
		lost = append(lost, c)
		directories.add(&c)
	}
	for _, c := range slices.Backward(lost) {
		d.apply(nameChange{from: c.to, to: c.from, node: c.node, exchanged: c.exchanged})
		if c.replaced != nil {
			d.apply(nameChange{to: c.to, node: c.replaced})
		}
	}
	clear(d.unsynced)
	d.unsynced = d.unsynced[:0]
}
