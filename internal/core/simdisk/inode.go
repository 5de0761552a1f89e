package simdisk

import (
	"bytes"
	"io"
	"io/fs"
	"slices"
	"time"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/storage"
)

// An Inode is a file or a directory of a [Disk], whatever its name. It
// is what a simulated kernel works with. It can be used until the machine loses
// power, also after its last name was removed.
//
// Its methods take the disk's time and have its faults. Other goroutines may use
// the disk in this time.
type Inode struct {
	Attributes
	number uint64
	disk   *Disk

	entries map[string]*Inode // nil if this is not a directory
	links   int               // number of names

	parent *Inode // the directory and the name that it was last given
	name   string
	about  *subject // the choices about files with this path
	moves  int      // number of directories that had moved when about was found

	size       int
	data       contents          // in the page cache, as the node sees them
	memory     Memory            // nil unless a program has mapped the file
	pending    []unsyncedWrite   // writes that are not durable, in order
	writes     int               // number of writes and truncations so far
	expiring   int               // how many of all writes there were at the last WriteBack
	old        []byte            // the bytes that pending writes replaced, in order
	removed    []removedPage     // the pages that pending truncations have cut off, in order
	bad        []int             // unreadable sectors
	misplaced  []misplacedSector // sectors with other contents on the disk than in the page cache
	lastSynced extent            // the bytes of the write that was synced last; empty after a truncation, or once they have rotted
	allocation

	// These count changes of the journal.
	createdAt int           // what each sync commits: up to its creation, or the last reservation of blocks
	changedAt int           // what a full sync commits: up to the last change of the inode
	stamped   time.Duration // when a write last changed its time of modification

	failedSyncs

	emptied  bool   // it was truncated to nothing since it was last closed
	pinned   bool   // see [Inode]
	portable bool   // a [storage.Disk] has created it, which promises no more than POSIX
	extended string // see [Inode]
}

// failedSyncs is what syncs that have failed leave behind in a file.
type failedSyncs struct {
	failed     bool                 // a sync has failed since the last crash
	failedAt   time.Duration        // when the last one did
	failures   int                  // number of syncs that have failed
	suspect    extents              // includes the pages whose sync has failed, and that were not written since
	unreadable extents              // evicted pages whose first write failed, for which some kernels report an error
	stale      map[int][]staleBytes // by page: what the disk has instead of dropped writes that are not pending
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
}

// NewInode returns an empty file or directory without a name. Use [Inode.Link] to
// give it one.
func (d *Disk) NewInode(a Attributes) *Inode {
	d.inodes++
	n := &Inode{Attributes: a, number: d.inodes, disk: d, stamped: d.now()}
	n.taken, n.written, n.filled = n.first[0:0:1], n.first[1:1:2], n.first[2:2:3]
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

// Stored returns how many bytes of the file take space on the disk, in whole blocks. Parts that
// were never written or reserved take none.
func (n *Inode) Stored() int64 { return int64(n.blocks) * pageSize }

// subject returns the choices about files with the path of n.
func (n *Inode) subject() *subject {
	if n.about == nil || n.moves != n.disk.moves {
		n.about, n.moves = n.disk.subject(n.path()), n.disk.moves
	}
	return n.about
}

// path returns the path from the root, such as "/data/log". That of a directory ends with a slash.
// That of a file in the root directory is only its name, as a [storage.Disk] knows it.
func (n *Inode) path() string {
	switch {
	case n == n.disk.root:
		return Root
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
// filled with zeros. If the disk fills up, it returns how many bytes it has written, and [storage.ErrFull].
func (n *Inode) WriteAt(p []byte, offset int64) (int, error) {
	if offset < 0 {
		return 0, fs.ErrInvalid
	}
	written, _, err := n.disk.write(n, n.subject(), p, offset)
	return written, err
}

// Truncate changes the size of the file. What it adds takes no space until it is written.
func (n *Inode) Truncate(size int64) error { return n.disk.truncate(n, n.subject(), size) }

// A meter is a [Host] that wants to know the size of each write, before that takes its time.
type meter interface{ CountWrite(bytes int) }

func (d *Disk) read(n *Inode, s *subject, p []byte, offset int64) (int, error) {
	d.spendLatency(s, d.conditions.ReadLatency)
	if offset >= int64(n.size) {
		d.report(opkind.Read, s.name, 0, io.EOF)
		return 0, io.EOF
	}
	end := min(int(offset)+len(p), n.size)
	if !n.pinned {
		d.accessed = true
		n.mayEvict(s, int(offset), end)
		if d.fails(s, opkind.Read) || !n.readable(s, int(offset), end) ||
			n.failed && slices.ContainsFunc(n.unreadable, blocksOf(int(offset), end).overlaps) {
			d.report(opkind.Read, s.name, 0, storage.ErrIO)
			return 0, storage.ErrIO
		}
		n.rot(s, int(offset), end)
		n.rotLastWrite(s, int(offset), end)
	}
	wanted := len(p)
	p = p[:end-int(offset)]
	n.load(p, int(offset))
	d.reportData(opkind.Read, s.name, int(offset), p, 0)
	if len(p) < wanted {
		return len(p), io.EOF
	}
	return len(p), nil
}

// write is [Inode.Write] with the choices of s.
func (d *Disk) write(n *Inode, s *subject, p []byte, offset int64) (written int, end int64, err error) {
	if m, ok := d.host.(meter); ok {
		m.CountWrite(len(p))
	}
	d.spend(s, d.conditions.WriteLatency)
	d.accessed, n.pinned = true, false
	from := int(offset)
	if offset < 0 {
		from = n.size
	}
	if d.fails(s, opkind.Write) {
		d.report(opkind.Write, s.name, len(p), storage.ErrIO)
		return 0, int64(from), storage.ErrIO
	}
	to := n.writable(from, from+len(p))
	if to > from || len(p) == 0 && !d.conditions.Full {
		n.mayEvict(s, from, to)
		overwritten := n.overwrittenBy(p[:to-from], from)
		n.write(p[:to-from], from)
		d.reportData(opkind.Write, s.name, from, p[:to-from], overwritten)
	}
	if rest := from + len(p) - to; rest > 0 {
		err = storage.ErrFull
		d.damaged = d.damaged || to > from
		d.report(opkind.Write, s.name, rest, err)
	}
	return to - from, int64(to), err
}

// overwrittenBy returns how many bytes of data a write would replace, if somebody observes the disk. Nothing is lost if
// they are the same as the new ones, or only zeros.
func (n *Inode) overwrittenBy(p []byte, offset int) int {
	if n.disk.observe == nil || offset >= n.size {
		return 0
	}
	old := make([]byte, min(len(p), n.size-offset))
	n.data.read(old, offset)
	if bytes.HasPrefix(p, old) || isZero(old) {
		return 0
	}
	return len(old)
}

func isZero(p []byte) bool { return bytes.Count(p, []byte{0}) == len(p) }

// lostWithName returns how many bytes of data are gone when a file, which may be nil, loses one of its names.
func (n *Inode) lostWithName() int {
	if n == nil || n.links > 1 {
		return 0
	}
	return n.size
}

func (d *Disk) truncate(n *Inode, s *subject, size int64) (err error) {
	d.spend(s, d.conditions.WriteLatency)
	cutOff := max(n.size-int(size), 0)
	reserves := n.portable && size > int64(n.size) // a File has no other way to do that
	switch {
	case d.fails(s, opkind.Metadata):
		err = storage.ErrIO
	case reserves && (d.conditions.Full || n.room(n.size, int(size)) < int(size)):
		err = storage.ErrFull
	default:
		if reserves {
			n.reserve(n.size, int(size))
		}
		n.truncate(int(size))
	}
	d.reportDestruction(Operation{Op: opkind.Truncate, File: s.name, Bytes: int(size), Err: err}, cutOff)
	return err
}

// fails reports whether an operation of a class fails without any effect: see [Disk.OnFailure].
func (d *Disk) fails(s *subject, class opkind.ID) bool {
	rate := d.conditions.MetadataFailure
	switch class {
	case opkind.Read:
		rate = d.conditions.ReadFailure
	case opkind.Write:
		rate = d.conditions.WriteFailure
	}
	if rate <= 0 || !s.rare("disk "+string(class)+" failure").Occurs(rate) {
		return false
	}
	if d.onFailure != nil {
		d.onFailure(class)
	}
	return true
}
