package storage

import (
	"io/fs"
	"time"

	"seedbed.example/internal/base/vfs"
	"seedbed.example/sim/choice"
)

// A Host is the machine that a disk belongs to.
type Host interface {
	// Spend blocks the caller for a virtual time of d, which may be 0. If the
	// machine crashes during that time, Spend does not return.
	Spend(d time.Duration)
}

// Simulated is a simulated [Disk]. It is not safe for concurrent use.
type Simulated struct {
	diskDoor //lint:ignore U1000 only friend.Of uses it

	source     choice.Source
	owner      string
	host       Host
	conditions Conditions
	observe    func(vfs.Operation)
	observed   []byte               // the buffer for its data
	onFailure  func(class string)   // see [vfs.Disk]
	clock      func() time.Duration // may be nil

	root       *Inode
	inodes     uint64       // number of inodes so far
	moves      int          // number of times that paths have changed
	unsynced   []nameChange // changes of names that are not durable, in order
	changes    int          // number of changes of metadata so far
	committed  int          // how many of them are durable
	expected   int          // how many probably are: see expectCommit
	inherited  int          // how many there were at the last kill
	expiring   int          // how many there were at the last WriteBack
	crashes    int          // number of crashes so far
	operations int          // number of reads, writes, syncs and changes of names so far
	opened     bool         // Open has been called
	damaged    bool         // see [vfs.Disk]
	corrupt    bool         // see Corrupt
	failures   int          // the sum of those of all inodes
	lostSector bool         // a sector has become unreadable at some time
	subjects   map[string]*subject
	order      *uint64 // see [vfs.Disk]; nil until it is drawn
	used       vfs.Space
	spare      []unsyncedWrite // the memory of an empty Inode.pending, for the next file that is written

	mapped    []*Inode
	ran       time.Duration // when a program last began to run
	collected time.Duration // when all mapped files were last compared
	accessed  bool          // a file was read, written or mapped
	overdrawn bool          // see [vfs.Disk]
}

// New returns an empty disk. The keys of its choices contain owner, for example
// "node 2".
func New(source choice.Source, owner string, host Host) *Simulated {
	d := &Simulated{source: source, owner: owner, host: host, subjects: make(map[string]*subject)}
	d.root = d.NewInode(Attributes{Mode: fs.ModeDir | 0o755})
	d.root.links = 1
	d.root.account()
	return d
}

// SetConditions changes the speed and the faults of the disk.
func (d *Simulated) SetConditions(c Conditions) {
	if c.limited() {
		d.collectNewBlocks() // which were stored while there was room
	}
	d.conditions = c
}

// Observe calls f after each operation, such as "write" or "sync", and after
// each fault: "rot" for a flipped bit, "misdirect" for a sector, "ignore" for a sync, and "evict" for
// pages whose sync has failed. A crash reports "undo" for
// changes of directories, "lose" and "tear" for writes, and then "left" with the size of their file.
// If f is nil, nothing is called any more.
func (d *Simulated) Observe(f func(op, file string, bytes int, err error)) {
	d.observe = nil
	if f != nil {
		d.observe = func(o vfs.Operation) { f(o.Op, o.Subject(), o.Bytes, o.Err) }
	}
}

// Corrupt reports whether the disk has ever flipped a bit, misdirected a write or ignored a sync. These
// faults harm synced data without an error.
func (d *Simulated) Corrupt() bool { return d.corrupt }

// rootName is the name of the root directory in the keys of choices and in reports.
const rootName = vfs.Root

// A subject makes the choices about files with one path.
type subject struct {
	name                  string
	latency, sync, ignore choice.Stream

	disk   *Simulated
	others map[string]*choice.Stream // by domain
}

// rare returns the choices of a domain that most files never need, or only in a crash.
func (s *subject) rare(domain string) *choice.Stream {
	if s.others[domain] == nil {
		if s.others == nil {
			s.others = make(map[string]*choice.Stream)
		}
		s.others[domain] = s.disk.stream(domain, s.name)
	}
	return s.others[domain]
}

func (d *Simulated) stream(domain, file string) *choice.Stream {
	return choice.NewStream(d.source, domain, d.owner+" "+file)
}

func (d *Simulated) subject(file string) *subject {
	if s := d.subjects[file]; s != nil {
		return s
	}
	about := d.owner + " " + file
	stream := func(domain string) choice.Stream { return *choice.NewStream(d.source, domain, about) }
	s := &subject{
		name: file, disk: d,
		latency: stream("disk latency"), sync: stream("disk sync failure"), ignore: stream("disk ignored sync"),
	}
	d.subjects[file] = s
	return s
}

// spend blocks for the latency of an operation.
func (d *Simulated) spend(s *subject, l Latency) {
	d.operations++
	took := l.Min
	if l.Extra > 0 {
		took += s.latency.Between(0, l.Extra)
	}
	d.host.Spend(took)
}

func (d *Simulated) report(op, file string, bytes int, err error) {
	if d.observe != nil {
		d.observe(vfs.Operation{Op: op, File: file, Bytes: bytes, Err: err})
	}
}

// reportDestruction reports a call that destroys some bytes of data unless it fails.
func (d *Simulated) reportDestruction(o vfs.Operation, destroyed int) {
	if d.observe == nil {
		return
	}
	if o.Err == nil {
		o.Destroyed = destroyed
	}
	d.observe(o)
}

// reportData reports a read or a write that has succeeded. The observer gets a copy of the data, since the buffers of
// all callers would otherwise escape to the heap.
func (d *Simulated) reportData(op, file string, offset int, data []byte, overwritten int) {
	if d.observe != nil {
		d.observed = append(d.observed[:0], data[:min(len(data), vfs.MaxData)]...)
		d.observe(vfs.Operation{Op: op, File: file, Bytes: len(data), Offset: offset, Data: d.observed, Destroyed: overwritten})
	}
}

// Create implements [Disk].
func (d *Simulated) Create(name string) (File, error) {
	s := d.subject(name)
	d.spend(s, d.conditions.WriteLatency)
	node := d.root.entries[name]
	var err error
	emptied := 0
	switch {
	case d.fails(s, "metadata"):
		err = ErrIO
	case node != nil:
		emptied = node.size
		node.truncate(0)
	case !d.fits(nil):
		err = ErrFull
	default:
		node = d.NewInode(Attributes{Mode: 0o644})
		node.portable = true
		d.change(nameChange{to: place{d.root, name}, node: node})
	}
	d.reportDestruction(vfs.Operation{Op: "create", File: name, Err: err}, emptied)
	if err != nil {
		return nil, err
	}
	return d.handle(node, s), nil
}

// Open implements [Disk].
func (d *Simulated) Open(name string) (File, error) {
	d.opened = true
	node := d.root.entries[name]
	if node == nil {
		d.report("open", name, 0, ErrNotExist)
		return nil, ErrNotExist
	}
	d.report("open", name, 0, nil)
	return d.handle(node, d.subject(name)), nil
}

func (d *Simulated) handle(node *Inode, s *subject) *file {
	return &file{disk: d, node: node, subject: s, crashes: d.crashes}
}

// Rename implements [Disk].
func (d *Simulated) Rename(from, to string) error { return d.root.Rename(from, d.root, to) }

// Remove implements [Disk].
func (d *Simulated) Remove(name string) error { return d.root.Remove(name) }

// List implements [Disk].
func (d *Simulated) List() ([]string, error) { return d.root.Names(), nil }

// SyncDir implements [Disk].
func (d *Simulated) SyncDir() error { return d.root.Sync() }

// A file is an open file.
type file struct {
	disk    *Simulated
	node    *Inode
	subject *subject
	crashes int // of the disk, when the file was opened
}

func (f *file) crashed() bool { return f.crashes != f.disk.crashes }

// Write implements [File].
func (f *file) Write(p []byte) (int, error) { return f.WriteAt(p, int64(f.node.size)) }

// WriteAt implements [File].
func (f *file) WriteAt(p []byte, offset int64) (int, error) {
	if f.crashed() {
		return 0, ErrCrashed
	}
	if offset < 0 {
		return 0, fs.ErrInvalid
	}
	written, _, err := f.disk.write(f.node, f.subject, p, offset)
	return written, err
}

// ReadAt implements [File].
func (f *file) ReadAt(p []byte, offset int64) (int, error) {
	if f.crashed() {
		return 0, ErrCrashed
	}
	return f.disk.read(f.node, f.subject, p, offset)
}

// Truncate implements [File].
func (f *file) Truncate(size int64) error {
	if f.crashed() {
		return ErrCrashed
	}
	return f.disk.truncate(f.node, f.subject, size)
}

// Size implements [File].
func (f *file) Size() (int64, error) {
	if f.crashed() {
		return 0, ErrCrashed
	}
	return f.node.Size(), nil
}

// Sync implements [File].
func (f *file) Sync() error {
	if f.crashed() {
		return ErrCrashed
	}
	f.node.collect(0, everything)
	_, err := f.disk.syncData(f.node, f.subject, 0, everything)
	return err
}
