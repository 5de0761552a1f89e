package simdisk

import (
	"math"
	"slices"
	"time"

	"seedbed.example/storage"
)

// An unsyncedWrite is a write or truncation that is not durable. The bytes that
// it replaced are kept, so that a crash can undo it.
type unsyncedWrite struct {
	serial  int // how many writes the file had before
	offset  int
	length  int           // number of bytes written; 0 for a truncation
	oldSize int           // size of the file before
	newSize int           // size of the file after
	old     int           // number of bytes that it replaced, which are in Inode.old
	removed int           // number of pages that a truncation has cut off, which are in Inode.removed
	due     time.Duration // when it is written back

	// These count changes of the journal.
	needs int // what is durable before its metadata is; a truncation is the last of these itself
	sized int // if not 0, the size that it gave the file is durable with that many, even without its data

	metadata bool // it has extended the file or filled a block, which only the journal makes durable
	dropped  bool // a sync of it failed, so its data is on the disk only if its page is written again
	durable  bool // it is on the disk, but follows a write that is not; of a dropped one only the size is
	clean    bool // the kernel has written it, so a sync can't drop it, but it may not be durable yet
	truncate bool
	mapped   bool // it was stored in mapped memory, so its order is unknown
	hole     bool // it has freed the blocks that it covers

	tail *staleBytes // of a dropped truncation: the rest of the last block, which it has failed to zero
}

func (w *unsyncedWrite) end() int { return w.offset + w.length }

func (w *unsyncedWrite) blocks() extent { return blocksOf(w.offset, w.end()) }

// shrinks reports whether w is a truncation that has made the file shorter.
func (w *unsyncedWrite) shrinks() bool { return w.truncate && w.newSize < w.oldSize }

// within reports whether a sync of the bytes [from, to) makes w durable. It
// writes whole pages, and the size of the file.
func (w *unsyncedWrite) within(from, to int) bool {
	return w.length == 0 || w.offset < to && w.end() > from
}

// write writes p at offset. If that is beyond the end, the gap is filled with
// zeros.
func (n *Inode) write(p []byte, offset int) {
	n.collect(offset, offset+len(p)) // earlier stores into the same pages
	n.clearEnd()
	if n.failed && offset > n.size {
		n.mayRewriteEnd()
	}
	n.record(p, offset, n.disk.now(), false)
	n.repair(offset, offset+len(p))
	if n.memory != nil {
		n.memory.WriteAt(p, offset)
	}
}

// record writes p at offset and remembers what it replaced.
func (n *Inode) record(p []byte, offset int, now time.Duration, mapped bool) {
	n.age(now)
	oldSize, replaced := n.size, 0
	if offset < oldSize {
		replaced = min(len(p), oldSize-offset)
		begin := len(n.old)
		n.old = slices.Grow(n.old, replaced)[:begin+replaced]
		n.data.read(n.old[begin:], offset)
	}
	n.put(p, offset)
	blocks := blocksOf(offset, offset+len(p))
	fills := n.written.add(blocks) > 0
	if fills {
		n.take(blocks)
		n.unreadable.remove(blocks)
	}
	if now-n.stamped >= tick {
		n.stamped, n.changedAt = now, n.disk.changes
	}
	if n.pending == nil {
		n.pending, n.disk.spare = n.disk.spare, nil
	}
	n.pending = append(n.pending, unsyncedWrite{
		serial: n.writes, offset: offset, length: len(p), oldSize: oldSize, newSize: n.size, old: replaced,
		due: now + writeBackAfter, needs: n.disk.changes,
		metadata: fills || n.size > oldSize || n.portable, mapped: mapped,
	})
	n.writes++
}

// tick is the longest tick of the clock that Linux takes times of modification from. A write that does not change that
// time leaves the inode alone.
const tick = 10 * time.Millisecond

// put writes p at offset without recording it.
func (n *Inode) put(p []byte, offset int) {
	n.data.write(p, offset)
	n.size = max(n.size, offset+len(p))
}

// resize shortens the file, or extends it with zeros.
func (n *Inode) resize(size int) (removed []removedPage) {
	if size < n.size {
		removed = n.data.cut(size)
	}
	n.size = size
	return removed
}

// truncate sets the size.
func (n *Inode) truncate(size int) {
	d := n.disk
	n.collect(size, math.MaxInt)
	n.age(d.now())
	n.clearEnd()
	if n.failed && size > n.size {
		n.mayRewriteEnd()
	}
	d.changes++
	w := unsyncedWrite{
		serial: n.writes, offset: size, oldSize: n.size, newSize: size,
		due: d.now() + n.commitAfter(), needs: d.changes, metadata: size != n.size, truncate: true,
	}
	n.changedAt, n.emptied = d.changes, n.emptied || size == 0
	n.writes++
	if size < len(n.data.head) {
		n.old = append(n.old, n.data.head[size:]...)
		w.old = len(n.data.head) - size
	}
	if size <= n.size {
		n.free(blocksAfter(size))
	}
	removed := n.resize(size)
	n.removed, w.removed = append(n.removed, removed...), len(removed)
	n.repair(size, math.MaxInt)
	n.misplaced = slices.DeleteFunc(n.misplaced, func(m misplacedSector) bool { return m.sector*storage.SectorSize >= size })
	n.pending = append(n.pending, w)
	if n.memory != nil && size < w.oldSize {
		n.memory.Clear(size, w.oldSize)
	}
}

// before returns how many pending writes are among the first ones of the file.
func (n *Inode) before(writes int) int {
	count := len(n.pending)
	for count > 0 && n.pending[count-1].serial >= writes {
		count--
	}
	return count
}

// split splits the pending writes at those boundaries between pages for which at returns true.
func (n *Inode) split(at func(offset int) bool) {
	for i := 0; i < len(n.pending); i++ {
		var parts []unsyncedWrite
		w := n.pending[i]
		for offset := (w.offset/pageSize + 1) * pageSize; offset < w.end() && !w.durable; offset += pageSize {
			if at(offset) {
				first := w
				first.length = offset - w.offset
				first.old, first.newSize = min(w.old, first.length), max(w.oldSize, offset)
				w.offset, w.length, w.old, w.oldSize = offset, w.length-first.length, w.old-first.old, first.newSize
				parts = append(parts, first)
			}
		}
		if parts != nil {
			parts = append(parts, w)
			cut := slices.ContainsFunc(n.pending[:i], func(w unsyncedWrite) bool { return w.shrinks() || w.hole })
			for j := range parts {
				p := &parts[j]
				p.metadata = p.metadata && (cut || p.hole || p.newSize > p.oldSize || !n.filled.covers(p.blocks()))
			}
			n.pending = slices.Replace(n.pending, i, i+1, parts...)
			i += len(parts) - 1
		}
	}
}

// splitAround returns the pages with some of the bytes [from, to), and splits the writes that are only partly in them.
func (n *Inode) splitAround(from, to int) (int, int) {
	from, to = from/pageSize*pageSize, blocksFor(to)*pageSize
	if from > 0 || to < everything {
		n.split(func(offset int) bool { return offset == from || offset == to })
	}
	return from, to
}

// store notes that a pending write has reached the disk.
func (n *Inode) store(w *unsyncedWrite) {
	if w.durable = true; w.metadata && n.journaled() {
		n.disk.commit(max(w.needs, w.sized))
	}
}

// settle forgets the durable writes before the first one that is not durable.
func (n *Inode) settle() {
	count, old, removed := 0, 0, 0
	for ; count < len(n.pending) && n.pending[count].durable; count++ {
		w := &n.pending[count]
		switch {
		case w.truncate:
			n.filled.remove(blocksAfter(w.newSize))
		case w.hole:
			n.filled.remove(w.blocks())
		case !w.dropped:
			n.filled.add(w.blocks())
		}
		if n.failed {
			n.updateStale(w, n.old[old:old+w.old])
		}
		old, removed = old+w.old, removed+w.removed
	}
	if count == len(n.pending) {
		n.pending, n.old, n.removed = n.pending[:0], n.old[:0], nil
		if n.disk.spare == nil {
			n.pending, n.disk.spare = nil, n.pending
		}
		return
	}
	n.pending = append(n.pending[:0], n.pending[count:]...)
	n.old = append(n.old[:0], n.old[old:]...)
	n.removed = slices.Delete(n.removed, 0, removed)
}

// undo undoes the pending writes from the first-th on, starting with the last
// one, and returns the bytes that each of them had written.
func (n *Inode) undo(first int) [][]byte {
	written := make([][]byte, len(n.pending)-first)
	old, removed := n.old, n.removed
	for i := len(n.pending) - 1; i >= first; i-- {
		w := n.pending[i]
		if !w.truncate {
			written[i-first] = make([]byte, w.length)
			n.data.read(written[i-first], w.offset)
		}
		n.resize(w.oldSize)
		n.data.restore(removed[len(removed)-w.removed:], w.offset)
		n.data.write(old[len(old)-w.old:], w.offset)
		old, removed = old[:len(old)-w.old], removed[:len(removed)-w.removed]
	}
	return written
}

func (n *Inode) redo(w unsyncedWrite, written []byte) {
	if w.truncate {
		n.resize(w.newSize)
		return
	}
	n.put(written, w.offset)
}
