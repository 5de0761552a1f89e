package simdisk

import (
	"slices"
	"time"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/storage"
)

// Changes of metadata are numbered in the order in which they were made. Like the journal of ext4, a crash keeps all of
// them up to some number, unless the conditions say otherwise. Changes of names are in Disk.unsynced, and those of
// sizes and blocks are among the pending writes of their files.

// journaled reports whether the order of all changes of metadata is kept.
func journaled(c *storage.Conditions) bool { return !c.StrictNames && !c.UnorderedNames }

// journaled reports whether the metadata of the file is in order with all other.
func (n *Inode) journaled() bool { return !n.portable && journaled(&n.disk.conditions) }

// A nameChange is a change of a directory that is not durable: a creation
// (without from), a rename, or a removal (without to).
type nameChange struct {
	from, to  place
	node      *Inode
	replaced  *Inode        // the file that had the name to before
	exchanged *Inode        // or the one that had it and gets the name from
	number    int           // of all changes of the disk
	due       time.Duration // when it is durable without a sync
}

// undoing describes that a crash takes the change back.
func (c *nameChange) undoing() Operation {
	path := func(p place) string { return p.directory.prefix() + p.name }
	switch {
	case c.from.directory == nil:
		return Operation{Op: opkind.Undo, Undone: opkind.Create, File: path(c.to)}
	case c.to.directory == nil:
		return Operation{Op: opkind.Undo, Undone: opkind.Remove, File: path(c.from)}
	}
	return Operation{Op: opkind.Undo, Undone: opkind.Rename, File: path(c.from), To: path(c.to)}
}

// nodes returns the files whose names change, nil if there are fewer.
func (c *nameChange) nodes() [3]*Inode { return [3]*Inode{c.node, c.replaced, c.exchanged} }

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
func (d *Disk) change(c nameChange) {
	d.expireNames()
	created := c.node.parent == nil
	d.apply(c)
	c.number, c.due = d.changes, d.now()+c.node.commitAfter()
	d.changes++
	if created {
		c.node.createdAt = d.changes
	}
	for _, n := range c.nodes() {
		if n != nil {
			n.changedAt = d.changes
		}
	}
	d.unsynced = append(d.unsynced, c)
}

func (d *Disk) apply(c nameChange) {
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
	for _, n := range c.nodes() {
		if n != nil {
			n.account()
		}
	}
}

// move notes the path of a file or directory.
func (n *Inode) move(to place) {
	if n.entries != nil && n.parent != nil {
		n.disk.moves++ // the paths of all files below change
	}
	n.parent, n.name, n.about = to.directory, to.name, nil
}

// commit makes the first count changes of the disk durable.
func (d *Disk) commit(count int) {
	d.committed = max(d.committed, count)
	done := 0
	for done < len(d.unsynced) && d.unsynced[done].number < count {
		done++
	}
	if clear(d.unsynced[:done]); done == len(d.unsynced) {
		d.unsynced = d.unsynced[:0]
	} else {
		d.unsynced = d.unsynced[done:]
	}
}

// above returns the directories above a file or directory.
func (n *Inode) above() (above directorySet) {
	for directory := n.parent; directory != nil; directory = directory.parent {
		above = append(above, directory)
	}
	return above
}

// expectCommit notes that a sync of a file has usually made those of the first count changes durable that are in the
// directories above it, even if it did not have to. The next crash decides.
func (d *Disk) expectCommit(n *Inode, count int) {
	if len(d.unsynced) == 0 || n.links == 0 {
		return
	}
	above := n.above()
	for i := len(d.unsynced) - 1; i >= 0 && d.unsynced[i].number >= d.expected; i-- {
		if c := &d.unsynced[i]; c.number < count && above.concerned(c) {
			d.expected = c.number + 1
			return
		}
	}
}

// settleName makes the path of a file or directory durable, as far as it is among the first count changes of the disk,
// and the changes that it depends on.
func (d *Disk) settleName(n *Inode, count int) {
	nodes, all := append(n.above(), n), false
	var places []place
	kept := len(d.unsynced)
	for i := len(d.unsynced) - 1; i >= 0; i-- {
		c := d.unsynced[i]
		needed := all || slices.Contains(places, c.from) || slices.Contains(places, c.to)
		for _, node := range c.nodes() {
			needed = needed || slices.Contains(nodes, node)
		}
		if !needed || c.number >= count {
			kept--
			d.unsynced[kept] = c
			continue
		}
		for _, p := range []place{c.from, c.to} {
			if p.directory != nil {
				places, nodes = append(places, p), append(append(nodes, p.directory), p.directory.above()...)
			}
		}
		for _, node := range c.nodes() {
			if node != nil { // to move or remove a directory depends on all that was in it
				nodes, all = append(nodes, node), all || node.entries != nil && c.from.directory != nil
			}
		}
	}
	d.unsynced = slices.Delete(d.unsynced, 0, kept)
}

// settle makes the changes of directories durable that are among the first count changes
// of the disk. If one of them concerns another directory, earlier changes of that one
// become durable too: else a file that was moved might be in neither.
func (d *Disk) settle(directories directorySet, count int) {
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

// crashNames undoes the changes of names from the first one that is lost: all of them, or without a journal those of
// its directory. It returns how many changes of the disk are durable at least, and at most.
func (d *Disk) crashNames() (least, most int) {
	d.expireNames()
	if len(d.unsynced) > 0 && d.unsynced[0].number < d.expected && d.conditions.Lose > 0 &&
		d.root.subject().rare("disk skipped commit").N(2) == 0 {
		d.commit(d.expected)
	}
	least, most = d.committed, d.changes
	var lost []nameChange
	var directories directorySet // that have lost changes
	for _, c := range d.unsynced {
		if lost == nil || !journaled(&d.conditions) && !directories.concerned(&c) {
			s := c.directories()[0].subject()
			if !s.rare("disk crash").Occurs(d.conditions.Lose) {
				least = c.number + 1
				continue
			}
		}
		most = min(most, c.number)
		if d.observe != nil {
			d.observe(c.undoing())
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
	d.commit(d.changes)
	return least, most
}
