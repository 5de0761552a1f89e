package simdisk

import (
	"io/fs"
	"time"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A Host is the machine that a disk belongs to.
type Host interface {
	// Spend blocks the caller for a virtual time of d, which may be 0. If the
	// machine crashes during that time, Spend does not return.
	Spend(d time.Duration)
}

// A Disk is a simulated [storage.Disk]. It is not safe for concurrent use.
type Disk struct {
	source     choice.Source
	owner      string
	host       Host
	conditions storage.Conditions
	observe    func(Operation)
	observed   []byte                // the buffer for its data
	onFailure  func(class opkind.ID) // see OnFailure
	clock      func() time.Duration  // may be nil

	hangsUntil time.Duration // see Hang
	onHang     func()

	root   *Inode
	inodes uint64 // number of inodes so far
	moves  int    // number of times that paths have changed
	journal
	crashes    int  // number of crashes so far
	operations int  // number of reads, writes, syncs and changes of names so far
	opened     bool // Open has been called
	damaged    bool // see Damaged
	corrupt    bool // see Corrupt
	failures   int  // the sum of those of all inodes
	lostSector bool // a sector has become unreadable at some time
	subjects   map[string]*subject
	order      *uint64 // see Order; nil until it is drawn
	used       Space
	spare      []unsyncedWrite // the memory of an empty Inode.pending, for the next file that is written

	mapped    []*Inode
	ran       time.Duration // when a program last began to run
	collected time.Duration // when all mapped files were last compared
	accessed  bool          // a file was read, written or mapped
	overdrawn bool          // see Overdrawn
}

// A journal orders the changes of metadata.
type journal struct {
	unsynced  []nameChange // changes of names that are not durable, in order
	changes   int          // number of changes of metadata so far
	committed int          // how many of them are durable
	expected  int          // how many probably are: see expectCommit
	expiring  int          // how many there were at the last WriteBack
}

// New returns an empty disk. The keys of its choices contain owner, for example
// "node 2".
func New(source choice.Source, owner string, host Host) *Disk {
	d := &Disk{source: source, owner: owner, host: host, subjects: make(map[string]*subject)}
	d.root = d.NewInode(Attributes{Mode: fs.ModeDir | 0o755})
	d.root.links = 1
	d.root.account()
	return d
}

// SetConditions changes the speed and the faults of the disk.
func (d *Disk) SetConditions(c storage.Conditions) {
	if limited(&c) {
		d.collectNewBlocks() // which were stored while there was room
	}
	d.conditions = c
}

// Observe implements [storage.Simulated.Observe].
func (d *Disk) Observe(f func(op, file string, bytes int, err error)) {
	d.observe = nil
	if f != nil {
		d.observe = func(o Operation) { f(string(o.Op), o.Subject(), o.Bytes, o.Err) }
	}
}

// Corrupt reports whether the disk has ever flipped a bit, misdirected a write or ignored a sync. These
// faults harm synced data without an error.
func (d *Disk) Corrupt() bool { return d.corrupt }

// A subject makes the choices about files with one path.
type subject struct {
	name                  string
	latency, sync, ignore choice.Stream
	syncs                 int64 // so far

	disk   *Disk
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

func (d *Disk) stream(domain, file string) *choice.Stream {
	return choice.NewStream(d.source, domain, d.owner+" "+file)
}

func (d *Disk) subject(file string) *subject {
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

// Hang keeps the writes and syncs that begin from now on waiting until a time on the clock of the disk, and calls hit for each.
// Reads go on, as those from the page cache do.
func (d *Disk) Hang(until time.Duration, hit func()) { d.hangsUntil, d.onHang = until, hit }

// HangsUntil returns the time of the last call of [Disk.Hang].
func (d *Disk) HangsUntil() time.Duration { return d.hangsUntil }

// spend blocks for as long as a write or a sync takes.
func (d *Disk) spend(s *subject, l storage.Latency) {
	if d.hangsUntil > 0 && d.clock() < d.hangsUntil {
		d.onHang()
		l.Min += d.hangsUntil - d.clock()
	}
	d.spendLatency(s, l)
}

// spendLatency blocks for the latency of an operation.
func (d *Disk) spendLatency(s *subject, l storage.Latency) {
	d.operations++
	took := l.Min
	if l.Extra > 0 {
		took += s.latency.Between(0, l.Extra)
	}
	d.host.Spend(took)
}

func (d *Disk) report(op opkind.ID, file string, bytes int, err error) {
	if d.observe != nil {
		d.observe(Operation{Op: op, File: file, Bytes: bytes, Err: err})
	}
}

// reportDestruction reports a call that destroys some bytes of data unless it fails.
func (d *Disk) reportDestruction(o Operation, destroyed int) {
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
func (d *Disk) reportData(op opkind.ID, file string, offset int, data []byte, overwritten int) {
	if d.observe != nil {
		d.observed = append(d.observed[:0], data[:min(len(data), MaxData)]...)
		d.observe(Operation{Op: op, File: file, Bytes: len(data), Offset: offset, Data: d.observed, Destroyed: overwritten})
	}
}

// Create implements [storage.Disk].
func (d *Disk) Create(name string) (storage.File, error) {
	s := d.subject(name)
	d.spend(s, d.conditions.WriteLatency)
	node := d.root.entries[name]
	var err error
	emptied := 0
	switch {
	case d.fails(s, opkind.Metadata):
		err = storage.ErrIO
	case node != nil:
		emptied = node.size
		node.truncate(0)
	case !d.fits(nil):
		err = storage.ErrFull
	default:
		node = d.NewInode(Attributes{Mode: 0o644})
		node.portable = true
		d.change(nameChange{to: place{d.root, name}, node: node})
	}
	d.reportDestruction(Operation{Op: opkind.Create, File: name, Err: err}, emptied)
	if err != nil {
		return nil, err
	}
	return d.handle(node, s), nil
}

// Open implements [storage.Disk].
func (d *Disk) Open(name string) (storage.File, error) {
	d.opened = true
	node := d.root.entries[name]
	if node == nil {
		d.report(opkind.Open, name, 0, storage.ErrNotExist)
		return nil, storage.ErrNotExist
	}
	d.report(opkind.Open, name, 0, nil)
	return d.handle(node, d.subject(name)), nil
}

func (d *Disk) handle(node *Inode, s *subject) *file {
	return &file{disk: d, node: node, subject: s, crashes: d.crashes}
}

// Rename implements [storage.Disk].
func (d *Disk) Rename(from, to string) error { return d.root.Rename(from, d.root, to) }

// Remove implements [storage.Disk].
func (d *Disk) Remove(name string) error { return d.root.Remove(name) }

// List implements [storage.Disk].
func (d *Disk) List() ([]string, error) { return d.root.Names(), nil }

// SyncDir implements [storage.Disk].
func (d *Disk) SyncDir() error { return d.root.Sync() }

// A file is an open file.
type file struct {
	disk    *Disk
	node    *Inode
	subject *subject
	crashes int // of the disk, when the file was opened
}

func (f *file) crashed() bool { return f.crashes != f.disk.crashes }

// Write implements [storage.File].
func (f *file) Write(p []byte) (int, error) { return f.WriteAt(p, int64(f.node.size)) }

// WriteAt implements [storage.File].
func (f *file) WriteAt(p []byte, offset int64) (int, error) {
	if f.crashed() {
		return 0, storage.ErrCrashed
	}
	if offset < 0 {
		return 0, fs.ErrInvalid
	}
	written, _, err := f.disk.write(f.node, f.subject, p, offset)
	return written, err
}

// ReadAt implements [storage.File].
func (f *file) ReadAt(p []byte, offset int64) (int, error) {
	if f.crashed() {
		return 0, storage.ErrCrashed
	}
	return f.disk.read(f.node, f.subject, p, offset)
}

// Truncate implements [storage.File].
func (f *file) Truncate(size int64) error {
	if f.crashed() {
		return storage.ErrCrashed
	}
	return f.disk.truncate(f.node, f.subject, size)
}

// Size implements [storage.File].
func (f *file) Size() (int64, error) {
	if f.crashed() {
		return 0, storage.ErrCrashed
	}
	return f.node.Size(), nil
}

// Sync implements [storage.File].
func (f *file) Sync() error {
	if f.crashed() {
		return storage.ErrCrashed
	}
	f.node.collect(0, everything)
	_, err := f.disk.syncData(f.node, f.subject, 0, everything)
	return err
}
