package storage

import (
	"math"
	"time"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/vfs"
)

// These types have the methods that only the engine and its kernel may call: see [friend.Of].
type (
	vfsDisk  Simulated
	vfsInode Inode

	diskDoor  = friend.Door[*vfsDisk]
	inodeDoor = friend.Door[*vfsInode]
)

var (
	_ vfs.Disk  = (*vfsDisk)(nil)
	_ vfs.Inode = (*vfsInode)(nil)
)

func (*vfsDisk) For(d *Simulated) *vfsDisk { return (*vfsDisk)(d) }
func (*vfsInode) For(n *Inode) *vfsInode   { return (*vfsInode)(n) }

func (d *vfsDisk) Settled() bool { return len(d.unsynced) == 0 || d.unsynced[0].number >= d.inherited }

func (d *vfsDisk) ObserveOperations(f func(vfs.Operation)) { d.observe = f }

func (d *vfsDisk) SetClock(now func() time.Duration) { d.clock = now }
func (d *vfsDisk) OnFailure(f func(class string))    { d.onFailure = f }
func (d *vfsDisk) Idle() bool                        { return !d.accessed && d.changes == 0 }
func (d *vfsDisk) Opened() bool                      { return d.opened }
func (d *vfsDisk) Damaged() bool                     { return d.damaged }
func (d *vfsDisk) Kill()                             { d.inherited = d.changes }
func (d *vfsDisk) Run()                              { (*Simulated)(d).run() }
func (d *vfsDisk) Overdrawn() bool                   { return (*Simulated)(d).takeOverdraft() }
func (d *vfsDisk) LostSector() bool                  { return d.lostSector }
func (d *vfsDisk) Failures() int                     { return d.failures }
func (d *vfsDisk) Space() (size, free vfs.Space)     { return (*Simulated)(d).space() }

func (d *vfsDisk) Used() vfs.Space {
	(*Simulated)(d).collectNewBlocks()
	return d.used
}

func (d *vfsDisk) Order() uint64 {
	if d.order == nil {
		d.order = new((*Simulated)(d).stream("disk directory order", rootName).N(1 << 32))
	}
	return *d.order
}

func (n *vfsInode) Open() {
	(*Inode)(n).account() // which forgets those who had it open before a crash
	n.opens++
	(*Inode)(n).account()
}

func (n *vfsInode) Close() {
	(*Inode)(n).flushForClose()
	n.opens--
	(*Inode)(n).account()
}

func (n *vfsInode) Write(p []byte, offset int64) (int, int64, error) {
	return n.disk.write((*Inode)(n), (*Inode)(n).subject(), p, offset)
}

func (n *vfsInode) SyncAll(from, to int64) error { return (*Inode)(n).sync(from, to, true) }

func (n *vfsInode) Allocate(from, to int64, grow bool) error {
	return (*Inode)(n).allocate(bounded(from), bounded(to), grow)
}

func (n *vfsInode) Punch(from, to int64, keep bool) error {
	return (*Inode)(n).punch(bounded(from), bounded(to), keep)
}

func (n *vfsInode) Flush(from, to int64) { (*Inode)(n).flush(bounded(from), bounded(to)) }

func (n *vfsInode) AwaitFlush(from, to int64) { (*Inode)(n).awaitFlush(bounded(from), bounded(to)) }

func (n *vfsInode) WriteOut(from, to int64) { (*Inode)(n).writeOut(bounded(from), bounded(to)) }

func (n *vfsInode) Evict(from, to int64, advised bool) {
	(*Inode)(n).evict(bounded(from), bounded(to), advised)
}

// Exchange swaps an entry of this directory with one of another. After a crash, both have their old names or both their
// new ones.
func (n *vfsInode) Exchange(from string, directory *Inode, to string) error {
	return (*Inode)(n).exchange(from, directory, to)
}

func (n *vfsInode) Failures() int     { return n.failures }
func (n *vfsInode) Pin()              { n.pinned = true }
func (n *vfsInode) Touch()            { n.changedAt = n.disk.changes }
func (n *vfsInode) Extended() *string { return &n.extended }

// everything is an offset beyond the end of each file, which can still be rounded up to a page.
const everything = math.MaxInt &^ (2*pageSize - 1)

func bounded(offset int64) int { return int(min(max(offset, 0), everything)) }
