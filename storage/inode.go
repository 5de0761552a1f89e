package storage

import (
	"io"
	"io/fs"
	"math"
	"time"
)

// An Inode is a file or a directory of a [Simulated] disk, whatever its name. It
// is what a simulated kernel works with. It can be used until the machine loses
// power, also after its last name was removed.
//
// Its methods take the disk's time and have its faults. Other goroutines may use
// the disk in this time.
type Inode struct {
	Attributes
	number uint64
	disk   *Simulated

	entries map[string]*Inode // nil if this is not a directory
	links   int               // number of names

	parent *Inode // the directory and the name that it was last given
	name   string
	about  *subject // the choices about files with this path
	moves  int      // number of directories that had moved when about was found

	size      int
	data      contents          // in the page cache, as the node sees them
	memory    Memory            // nil unless a program has mapped the file
	pending   []unsyncedWrite   // writes that are not durable, in order
	settled   int               // number of writes that were in pending before
	expiring  int               // how many of all writes there were at the last WriteBack
	old       []byte            // the bytes that pending writes replaced, in order
	removed   []removedPage     // the pages that pending truncations have cut off, in order
	bad       []int             // unreadable sectors
	misplaced []misplacedSector // sectors with other contents on the disk than in the page cache
}

// Attributes are what a file has beside its contents. A disk only keeps them. They
// are durable at once.
type Attributes struct {
	Mode        fs.FileMode // fs.ModeDir makes it a directory
	User, Group uint32
	Accessed    time.Time
	Modified    time.Time
	Changed     time.Time
	Target      string // of a symbolic link
	Extended    string // the extended attributes, as a kernel encodes them
}

// NewInode returns an empty file or directory without a name. Use [Inode.Link] to
// give it one.
func (d *Simulated) NewInode(a Attributes) *Inode {
	d.inodes++
	n := &Inode{Attributes: a, number: d.inodes, disk: d}
	if a.Mode.IsDir() {
		n.entries = make(map[string]*Inode)
	}
	return n
}

// Number returns the number of the inode, which no other inode of the disk has.
func (n *Inode) Number() uint64 { return n.number }

// Links returns how many names the file has.
func (n *Inode) Links() int { return n.links }

// Size returns the size of a file in bytes.
func (n *Inode) Size() int64 { return int64(n.size) }

// Stored returns how many bytes of the file take space on the disk. Parts that
// were never written take none.
func (n *Inode) Stored() int64 { return int64(n.data.stored()) }

// subject returns the choices about files with the path of n.
func (n *Inode) subject() *subject {
	if n.about == nil || n.moves != n.disk.moves {
		n.about, n.moves = n.disk.subject(n.path()), n.disk.moves
	}
	return n.about
}

// path returns the path from the root, such as "/data/log". That of a directory ends with a slash.
// That of a file in the root directory is only its name, as a [Disk] knows it.
func (n *Inode) path() string {
	switch {
	case n == n.disk.root:
		return rootName
	case n.parent == nil: // it never had a name
		return n.name
	}
	path := n.name
	if n.parent != n.disk.root {
		path = n.parent.path() + path
	} else if n.entries != nil {
		path = "/" + path
	}
	if n.entries != nil {
		path += "/"
	}
	return path
}

// ReadAt reads len(p) bytes at offset and returns how many it has read. If there
// are fewer, the error is io.EOF.
func (n *Inode) ReadAt(p []byte, offset int64) (int, error) {
	return n.disk.read(n, n.subject(), p, offset)
}

// WriteAt writes p at offset. If that is beyond the end of the file, the gap is
// filled with zeros.
func (n *Inode) WriteAt(p []byte, offset int64) (int, error) {
	s := n.subject()
	n.disk.spend(s, n.disk.conditions.WriteLatency)
	return n.disk.write(n, s, p, offset)
}

// Append writes p at the end of the file and returns its new size.
func (n *Inode) Append(p []byte) (size int64, err error) {
	s := n.subject()
	n.disk.spend(s, n.disk.conditions.WriteLatency)
	_, err = n.disk.write(n, s, p, int64(n.size))
	return int64(n.size), err
}

// Zero makes the bytes [from, to) zero, as far as the file has them. That is like
// a write, but parts that take no space stay so.
func (n *Inode) Zero(from, to int64) {
	s := n.subject()
	n.disk.spend(s, n.disk.conditions.WriteLatency)
	n.collect(int(min(from, int64(n.size))), int(min(to, int64(n.size))))
	zeroed := 0
	n.data.each(func(offset int, p []byte) {
		if begin, end := max(from, int64(offset)), min(to, int64(min(offset+len(p), n.size))); begin < end {
			n.write(make([]byte, end-begin), int(begin))
			zeroed += int(end - begin)
		}
	})
	n.disk.report("write", s.name, zeroed, nil)
}

// Truncate changes the size of the file.
func (n *Inode) Truncate(size int64) error { return n.disk.truncate(n, n.subject(), size) }

// Sync makes the contents of a file durable, or the names in a directory. If it
// returns an error, the bytes written since the last successful Sync may be lost
// in a crash, even if a later Sync succeeds.
func (n *Inode) Sync() error {
	if n.entries != nil {
		return n.syncNames()
	}
	return n.SyncRange(0, math.MaxInt)
}

// SyncRange makes the size of a file and its bytes [from, to) durable, and the
// names in the directories above it: see [Conditions.StrictNames].
func (n *Inode) SyncRange(from, to int64) error {
	d, changes := n.disk, n.disk.changes
	ignored, err := d.sync(n, n.subject(), int(from), int(to))
	if err == nil && !ignored && !d.conditions.StrictNames && len(d.unsynced) > 0 && n.links > 0 {
		var above directorySet
		for directory := n.parent; directory != nil; directory = directory.parent {
			above = append(above, directory)
		}
		d.settle(above, changes)
	}
	return err
}

func (d *Simulated) read(n *Inode, s *subject, p []byte, offset int64) (int, error) {
	d.spend(s, d.conditions.ReadLatency)
	if offset >= int64(n.size) {
		d.report("read", s.name, 0, io.EOF)
		return 0, io.EOF
	}
	end := min(int(offset)+len(p), n.size)
	if !n.readable(s, int(offset), end) {
		d.report("read", s.name, 0, ErrIO)
		return 0, ErrIO
	}
	n.rot(s, int(offset), end)
	wanted := len(p)
	p = p[:end-int(offset)]
	n.load(p, int(offset))
	d.report("read", s.name, len(p), nil)
	if len(p) < wanted {
		return len(p), io.EOF
	}
	return len(p), nil
}

func (d *Simulated) write(n *Inode, s *subject, p []byte, offset int64) (int, error) {
	if d.conditions.Full && offset+int64(len(p)) > int64(n.size) {
		d.report("write", s.name, len(p), ErrFull)
		return 0, ErrFull
	}
	n.write(p, int(offset))
	d.report("write", s.name, len(p), nil)
	return len(p), nil
}

func (d *Simulated) truncate(n *Inode, s *subject, size int64) error {
	d.spend(s, d.conditions.WriteLatency)
	if d.conditions.Full && size > int64(n.size) {
		d.report("truncate", s.name, int(size), ErrFull)
		return ErrFull
	}
	n.truncate(int(size))
	d.report("truncate", s.name, int(size), nil)
	return nil
}

// sync makes the writes durable that were made before it. Those that others make
// while it waits for the disk are not safe. If the disk ignores the sync, it makes nothing durable.
func (d *Simulated) sync(n *Inode, s *subject, from, to int) (ignored bool, err error) {
	n.collect(from, to)
	writes := n.settled + len(n.pending)
	d.spend(s, d.conditions.SyncLatency)
	count := max(0, writes-n.settled)
	switch {
	case s.sync.Occurs(d.conditions.SyncFailure):
		err = ErrIO
		n.drop(count, from, to)
	case d.ignores(s):
		ignored = true
	default:
		n.misdirect(s, count, from, to)
		n.synced(count, from, to)
	}
	d.report("sync", s.name, 0, err)
	return ignored, err
}

// ignores reports whether the disk ignores a sync of s.
func (d *Simulated) ignores(s *subject) bool {
	if !s.ignore.Occurs(d.conditions.SyncIgnored) {
		return false
	}
	d.corrupt = true
	d.report("ignore", s.name, 0, nil)
	return true
}
