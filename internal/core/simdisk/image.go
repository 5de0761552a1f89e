package simdisk

import (
	"slices"

	"seedbed.example/storage"
)

// An image is the state of a file on the disk after a crash. It is found by going through the pending writes in order.
// The disk writes whole sectors from the page cache, so each sector is as it was at some moment.
type image struct {
	size        int
	filled      extents               // blocks that have data on the disk
	limit       int                   // blocks from this one on were freed by a truncation that is lost
	freed       extents               // so were these, by a hole
	versions    map[int]*pageVersions // by page
	wholeBlocks bool                  // the first data of a block is visible only when all of it is on the disk
}

// pageVersions says for each sector of a page how many pending writes it has seen. So if a write survives in a sector,
// the earlier writes to that sector do too.
type pageVersions [sectorsPerPage]int

const sectorsPerPage = pageSize / storage.SectorSize

func (m *image) version(sector int) int {
	if page := m.versions[sector/sectorsPerPage]; page != nil {
		return page[sector%sectorsPerPage]
	}
	return 0
}

// set notes that a sector was written after some pending writes.
func (m *image) set(sector, writes int) {
	page := m.versions[sector/sectorsPerPage]
	if page == nil {
		page = new(pageVersions)
		m.versions[sector/sectorsPerPage] = page
	}
	page[sector%sectorsPerPage] = writes
}

func (m *image) setPage(page, writes int) {
	for i := range sectorsPerPage {
		m.set(page*sectorsPerPage+i, writes)
	}
}

// truncate adds the i-th pending write, a truncation. If ordered, the block in which the file ends is written first.
func (m *image) truncate(i int, w *unsyncedWrite, f *fate, ordered bool) {
	last := w.newSize / pageSize
	if ordered && w.shrinks() && !w.dropped && w.newSize%pageSize != 0 && (f.commits || f.result == torn) &&
		last < m.limit && m.filled.has(last) && !m.freed.has(last) {
		m.setPage(last, i+1)
	}
	if f.commits && w.metadata {
		m.size = w.newSize
		m.filled.remove(blocksAfter(w.newSize))
	} else if w.shrinks() {
		m.limit = min(m.limit, blocksFor(w.newSize))
	}
}

// punch adds the i-th pending write, which frees blocks.
func (m *image) punch(i int, w *unsyncedWrite, f *fate) {
	if !f.commits {
		m.freed.add(w.blocks())
		return
	}
	for block := w.blocks().from; block < min(w.blocks().to, m.limit); block++ {
		m.setPage(block, i+1)
	}
	m.filled.remove(w.blocks())
}

// write adds the i-th pending write. The failed pages are written as a whole, unless the write is torn.
func (m *image) write(i int, w *unsyncedWrite, f *fate, failed extents) {
	if f.result == gone {
		return
	}
	end := f.size // up to where it has extended the file, if its metadata is on the disk
	if f.result == kept {
		end = w.end()
		if m.wholeBlocks && w.metadata { // the size is that of the page cache, up to the last page that is written
			end = min(w.newSize, blocksFor(end)*pageSize)
		}
	}
	for block := w.blocks().from; block < min(w.blocks().to, m.limit); block++ {
		from, to := max(w.offset, block*pageSize), min(w.end(), (block+1)*pageSize)
		onDisk := func(sector int) bool { return f.result == kept || f.sectors[sector-w.offset/storage.SectorSize] }
		last, missing, gap := 0, false, false
		eachSector(from, to, func(sector, _, to int) {
			if onDisk(sector) {
				last, gap = to, missing
			} else {
				missing = true
			}
		})
		// A write is copied in pieces, so a new block can have only its beginning, if the file ends there.
		gap = gap || missing && (max(m.size, f.size) > last ||
			slices.Contains(f.sectors[(to-1)/storage.SectorSize+1-w.offset/storage.SectorSize:], true))
		fresh := !m.filled.has(block)
		switch {
		case last == 0 || fresh && !f.commits || m.freed.has(block):
			continue
		case fresh && m.wholeBlocks && gap: // it is allocated, but reads as zeros
			end = max(end, to)
			continue
		case f.result == kept && failed.has(block):
			m.setPage(block, i+1)
		case fresh && m.wholeBlocks:
			m.setPage(block, i)
		}
		eachSector(from, to, func(sector, _, _ int) {
			if onDisk(sector) {
				m.set(sector, i+1)
			}
		})
		m.filled.add(extent{block, block + 1})
		end = max(end, last)
	}
	if f.commits {
		m.size = max(m.size, end)
	}
}
