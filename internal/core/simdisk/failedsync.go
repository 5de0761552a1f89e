package simdisk

import (
	"maps"
	"slices"
	"time"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/storage"
)

// Linux marks a page as clean even if writing it has failed. The page cache then has other bytes than the disk, until
// the page is written again, which writes all of it, or is evicted.

// staleBytes are what the disk has in a page instead of a write that was dropped.
type staleBytes struct {
	offset int
	bytes  []byte
}

// isDirty reports whether a write has data that no writeback has dealt with.
func (w *unsyncedWrite) isDirty() bool { return !w.durable && !w.dropped && !w.clean && !w.truncate }

// drop marks the data that a failed sync of the bytes [from, to) has not written, among the first writes of the file.
func (n *Inode) drop(s *subject, writes, from, to int) {
	d, now := n.disk, n.disk.now()
	n.failures++
	d.failures++
	n.expire(now)
	dirty := func(w *unsyncedWrite) bool {
		return w.serial < writes && w.isDirty() && w.within(from, to)
	}
	var pages extents
	count := 0
	for i := range n.pending {
		if w := &n.pending[i]; dirty(w) {
			count += pages.add(w.blocks())
		}
	}
	var written extents
	if count > 1 && !n.portable {
		if written = s.drawWritten(pages); written != nil {
			n.split(func(offset int) bool { return written.has(offset/pageSize) != written.has(offset/pageSize-1) })
		}
	}
	// The blocks are allocated and the size is in the journal before the data is written.
	d.changes++
	for i := range n.pending {
		switch w := &n.pending[i]; {
		case w.shrinks() && w.serial < writes && !w.durable && !w.dropped && !w.clean && !n.portable:
			n.dropTail(i, from, to)
		case !dirty(w):
		case w.length > 0 && written.covers(w.blocks()):
			w.clean, w.sized, w.due = true, d.changes, min(w.due, now+n.commitAfter())
		default:
			w.dropped, w.sized, w.due = true, d.changes, min(w.due, now+n.commitAfter())
			n.failed, n.failedAt = true, now
			n.suspect.add(w.failedBlocks())
			for _, blocks := range n.filled.gaps(w.blocks()) {
				n.unwrite(blocks)
			}
		}
	}
}

// dropTail may drop the zeros that the i-th pending write, a truncation, has put into the rest of the last block.
func (n *Inode) dropTail(i, from, to int) {
	w := &n.pending[i]
	if w.newSize%pageSize == 0 || w.newSize < from || w.newSize >= to ||
		n.subject().rare("disk failed truncation").N(2) == 0 {
		return
	}
	tail := &staleBytes{offset: w.newSize}
	eachSector(w.newSize, blocksFor(w.newSize)*pageSize, func(sector, from, _ int) {
		if n.filled.has(w.newSize / pageSize) {
			tail.bytes = append(tail.bytes, n.sectorBefore(i, sector)[from%storage.SectorSize:]...)
		}
	})
	w.dropped, w.tail, n.failed, n.failedAt = true, tail, true, n.disk.now()
	n.suspect.add(w.failedBlocks())
}

// mayRewriteEnd is called before a file grows by a gap. Newer kernels then zero the rest of its last page, which makes
// that dirty again.
func (n *Inode) mayRewriteEnd() {
	if n.size%pageSize != 0 && !n.portable && n.hasFailed(blocksOf(n.size-1, n.size)) &&
		n.subject().rare("disk rewritten page").N(2) == 1 {
		var last [1]byte
		n.load(last[:], n.size-1)
		n.record(last[:], n.size-1, n.disk.now(), false)
	}
}

// drawWritten decides which of several pages a failed sync has written nevertheless.
func (s *subject) drawWritten(pages extents) (written extents) {
	draw := s.rare("disk failed pages")
	if draw.N(4) != 1 {
		return nil
	}
	for _, e := range pages {
		for page := e.from; page < e.to; page++ {
			if draw.N(2) == 1 {
				written.add(extent{page, page + 1})
			}
		}
	}
	return written
}

// unwrite turns blocks whose first data was dropped into reserved ones.
func (n *Inode) unwrite(blocks extent) {
	for block := blocks.from; block < blocks.to; block++ {
		if one := (extent{block, block + 1}); n.written.remove(one) > 0 {
			n.reserved.add(one)
		}
	}
}

// updateStale is called for a write that is no longer pending, with the bytes that it replaced.
func (n *Inode) updateStale(w *unsyncedWrite, old []byte) {
	if n.stale == nil {
		n.stale = make(map[int][]staleBytes)
	}
	switch {
	case w.tail != nil:
		last := w.newSize / pageSize
		maps.DeleteFunc(n.stale, func(page int, _ []staleBytes) bool { return page > last })
		n.stale[last] = append(n.stale[last], *w.tail)
	case w.shrinks():
		maps.DeleteFunc(n.stale, func(page int, _ []staleBytes) bool { return page >= w.newSize/pageSize })
	case w.dropped:
		bytes := make([]byte, w.length)
		copy(bytes, old)
		for at := w.offset; at < w.end(); {
			page := at / pageSize
			next := min((page+1)*pageSize, w.end())
			n.stale[page] = append(n.stale[page], staleBytes{at, bytes[at-w.offset : next-w.offset]})
			at = next
		}
	default:
		for page := w.blocks().from; page < w.blocks().to; page++ {
			delete(n.stale, page)
		}
	}
}

// failedPages returns the pages that may differ from the disk though they are clean.
func (n *Inode) failedPages() (pages extents) {
	for _, page := range slices.Sorted(maps.Keys(n.stale)) {
		pages.add(extent{page, page + 1})
	}
	for i := range n.pending {
		if w := &n.pending[i]; w.dropped {
			pages.add(w.failedBlocks())
		}
	}
	return pages
}

// failedBlocks returns the blocks of a dropped write. That of a truncation is the one in which the file ends.
func (w *unsyncedWrite) failedBlocks() extent { return blocksOf(w.offset, max(w.end(), w.offset+1)) }

// hasFailed reports whether some of these pages are among the failedPages, without listing those.
func (n *Inode) hasFailed(pages extent) bool {
	suspected := false
	for _, e := range n.suspect[n.suspect.after(pages.from):] {
		if !e.overlaps(pages) {
			break
		}
		suspected = true
		for page := max(e.from, pages.from); page < min(e.to, pages.to); page++ {
			if _, stale := n.stale[page]; stale {
				return true
			}
		}
	}
	for i := 0; suspected && i < len(n.pending); i++ {
		if w := &n.pending[i]; w.dropped && w.failedBlocks().overlaps(pages) {
			return true
		}
	}
	n.suspect.remove(pages)
	return false
}

// evictAfter is how long the pages of a failed sync stay in the page cache at least.
const evictAfter = 100 * time.Millisecond

// mayEvict is called before the bytes [from, to) are used. If their sync has failed, they may have been evicted since.
func (n *Inode) mayEvict(s *subject, from, to int) {
	if !n.failed || n.portable || n.disk.now()-n.failedAt < evictAfter {
		return
	}
	if n.hasFailed(blocksOf(from, to)) && s.rare("disk eviction").N(4) == 1 {
		n.evict(from, to, false)
	}
}

// evict replaces the clean pages with some of the bytes [from, to) by what is on the disk. A mapped file keeps them.
// If that is only advised, some may stay.
func (n *Inode) evict(from, to int, advised bool) {
	if !n.failed || n.memory != nil {
		return
	}
	older := false // than a dropped write, so it has been written back by now
	for i := len(n.pending) - 1; i >= 0; i-- {
		if older = older || n.pending[i].dropped; older {
			n.store(&n.pending[i])
		}
	}
	n.settle()
	s, evicted := n.subject(), 0
	for _, page := range slices.Sorted(maps.Keys(n.stale)) {
		one := extent{page, page + 1}
		dirty := slices.ContainsFunc(n.pending, func(w unsyncedWrite) bool {
			return w.blocks().overlaps(one) || w.shrinks() && w.newSize/pageSize <= page
		})
		if dirty || !one.overlaps(blocksOf(from, to)) || advised && s.rare("disk ignored advice").N(2) == 1 {
			continue
		}
		n.revert(page, func(int) bool { return true })
		delete(n.stale, page)
		evicted += pageSize
		if !n.filled.has(page) && s.rare("disk unreadable page").N(2) == 1 {
			n.unreadable.add(one)
		}
	}
	if evicted > 0 {
		n.data.cut(n.size)
		n.disk.report(opkind.Evict, s.name, evicted, nil)
	}
}

// revert puts what the disk has into some sectors of a stale page.
func (n *Inode) revert(page int, chosen func(sector int) bool) {
	for _, s := range slices.Backward(n.stale[page]) {
		n.restore(s, chosen)
	}
}

func (n *Inode) restore(s staleBytes, chosen func(sector int) bool) {
	eachSector(s.offset, s.offset+len(s.bytes), func(sector, from, to int) {
		if chosen(sector) {
			n.data.write(s.bytes[from-s.offset:to-s.offset], from)
		}
	})
}
