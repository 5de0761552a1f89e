package simdisk

import (
	"maps"
	"slices"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// Crash simulates a power failure: unsynced changes are kept, lost or torn.
// What is left is durable. Operations on files that were opened before return
// [storage.ErrCrashed].
func (d *Disk) Crash() {
	for len(d.mapped) > 0 {
		d.mapped[0].Unmap()
	}
	all := d.inventory()
	for _, n := range all { // first, since data that is written back commits the journal
		n.expire(d.now())
	}
	renamed := len(d.unsynced) > 0
	d.crashes++
	d.used, d.overdrawn = Space{}, false
	least, most := d.crashNames()
	if renamed {
		all = d.inventory()
	}
	var crashes []*fileCrash
	for _, n := range all {
		if n.expire(d.now()); len(n.pending) > 0 || n.failed {
			c := drawCrash(n, most)
			if crashes = append(crashes, c); n.journaled() {
				least = max(least, c.committed)
			}
		}
	}
	for _, c := range crashes {
		if c.journaled() {
			c.committed = least
		}
		c.apply()
	}
	for _, n := range all {
		n.emptied = false
		n.uncover()
		n.account()
	}
}

// A fileCrash is what a crash does to a file.
type fileCrash struct {
	*Inode
	fates     []fate // of the pending writes
	committed int    // how many changes of metadata are durable at least
}

// A fate is what a crash does to a pending write.
type fate struct {
	result  crashResult
	sectors []bool // of a torn write: whether each is on the disk
	size    int    // that a torn write leaves the file at least, even without data; -1 if it leaves the old one
	commits bool   // its metadata is on the disk
}

// drawCrash decides what a crash does to the pending writes of a file, if it keeps at most some changes of metadata.
func drawCrash(n *Inode, most int) *fileCrash {
	c := &fileCrash{Inode: n, fates: make([]fate, len(n.pending))}
	s, conditions, lost := n.subject(), n.disk.conditions, false
	for i := range n.pending {
		w, f := &n.pending[i], &c.fates[i]
		f.result = gone // of all writes after the first one that is lost or torn
		switch {
		case w.dropped: // whose size is in the journal
			if !w.durable && !n.portable && conditions.Tear > 0 && s.rare("disk failed size").N(2) == 1 {
				c.committed = max(c.committed, min(max(w.needs, w.sized), most))
			}
		case w.durable:
			f.result = kept
		case !lost || conditions.Reorder || w.mapped:
			f.result = drawResult(s, conditions)
		}
		if f.result == torn {
			c.drawTear(w, f)
		}
		left := f.result == kept || f.size > 0 || f.size == 0 && slices.Contains(f.sectors, true)
		f.commits = w.durable || w.metadata && left && (w.needs <= most || !n.journaled())
		if f.commits && w.metadata {
			c.committed = max(c.committed, w.needs)
		}
		lost = lost || f.result != kept && !w.mapped
	}
	return c
}

// drawTear decides what is left of a torn write.
func (c *fileCrash) drawTear(w *unsyncedWrite, f *fate) {
	s := c.subject()
	if w.hole {
		f.result = kept
		return
	}
	if w.truncate { // which is atomic, but ext4 zeros the rest of the last block before it commits the size
		if c.portable || !w.shrinks() || w.newSize%pageSize == 0 || s.rare("disk torn size").N(4) != 1 {
			f.result = kept
		}
		return
	}
	torn := s.rare("disk torn sector")
	eachSector(w.offset, w.end(), func(int, int, int) { f.sectors = append(f.sectors, torn.N(2) == 0) })
	if w.newSize == w.oldSize || c.portable && !c.disk.conditions.UnorderedData {
		return
	}
	// ext4 updates the size in the journal at once while a file grows within its last block, and for new blocks when it
	// begins to write them. So the size may be on the disk without the data, or the data without the size.
	switch s.rare("disk torn size").N(8) {
	case 1, 2:
		f.size = w.end()
	case 3:
		f.size = min(w.end(), (w.offset/pageSize+1)*pageSize)
	case 4:
		f.size = -1
	}
}

// apply leaves the file as it is on the disk.
func (c *fileCrash) apply() {
	failed := c.failedPages()
	written := c.undo(0)
	m := image{size: c.size, filled: c.filled, limit: everything, versions: make(map[int]*pageVersions)}
	m.wholeBlocks = !c.portable && !c.disk.conditions.UnorderedData
	for i := range c.pending {
		w, f := &c.pending[i], &c.fates[i]
		switch {
		case w.truncate:
			f.commits = f.commits || w.needs <= c.committed || !w.metadata && f.result == kept
			m.truncate(i, w, f, !c.portable)
		case w.hole:
			f.commits = f.commits || w.needs <= c.committed
			m.punch(i, w, f)
		default:
			m.write(i, w, f, failed)
			if w.sized > 0 && w.sized <= c.committed || w.dropped && w.durable {
				m.size = max(m.size, w.end())
			}
		}
	}
	for _, page := range slices.Sorted(maps.Keys(c.stale)) {
		c.revert(page, func(sector int) bool { return m.version(sector) == 0 })
	}
	s, damaged := c.subject(), len(c.stale) > 0
	if damaged {
		c.disk.report(opkind.Lose, s.name, len(c.stale)*pageSize, nil)
	}
	for i := range c.pending {
		w := &c.pending[i]
		switch result := c.replay(&m, i, written[i]); {
		case result == torn || result == kept && !w.truncate && c.fates[i].result == torn:
			c.reportDamage(opkind.Tear, &m, i, written[i])
			damaged = true
		case result == gone:
			c.reportDamage(opkind.Lose, &m, i, written[i])
			damaged = true
		}
	}
	c.data.cut(m.size)
	c.size, c.filled = m.size, m.filled
	if damaged {
		c.disk.report(opkind.Left, s.name, c.size, nil)
	}
	c.pending, c.old, c.removed, c.stale, c.unreadable, c.failed = nil, nil, nil, nil, nil, false
	c.suspect = nil
	c.filled.remove(blocksAfter(c.size))
	c.retake()
}

// reportDamage reports the i-th pending write, which is lost or torn, after its replay.
func (c *fileCrash) reportDamage(op opkind.ID, m *image, i int, data []byte) {
	if c.disk.observe == nil {
		return
	}
	w := &c.pending[i]
	o := Operation{Op: op, File: c.subject().name, Bytes: w.length, Offset: w.offset}
	if w.truncate {
		o.Undone = opkind.Truncate
	} else {
		o.Data = data[:min(len(data), MaxData)]
	}
	if op == opkind.Tear {
		o.Left, o.Zeros = c.remainsOf(m, i)
	}
	c.disk.observe(o)
}

// remainsOf returns the parts of the i-th pending write that are in the file after its replay, and how many bytes of the
// other parts read as zeros.
func (c *fileCrash) remainsOf(m *image, i int) (left []Span, zeroed int) {
	w := &c.pending[i]
	end := w.offset + w.length
	if w.truncate { // which may have zeroed the rest of its last block
		end = min(blocksFor(w.newSize)*pageSize, w.oldSize)
	}
	end = min(end, m.size)
	if end <= w.offset {
		return nil, 0
	}
	var contents [storage.SectorSize]byte
	eachSector(w.offset, end, func(sector, from, to int) {
		written := m.version(sector) > i
		last := len(left) - 1
		switch {
		case written && w.truncate:
			zeroed += to - from
		case written && last >= 0 && left[last].To == from-w.offset:
			left[last].To = to - w.offset
		case written:
			left = append(left, Span{From: from - w.offset, To: to - w.offset})
		case !w.truncate:
			c.data.read(contents[:to-from], from)
			if isZero(contents[:to-from]) {
				zeroed += to - from
			}
		}
	})
	return left, zeroed
}

// replay repeats the i-th pending write in the sectors that were written after it. It returns how much of it that is.
func (c *fileCrash) replay(m *image, i int, p []byte) crashResult {
	w, f := &c.pending[i], &c.fates[i]
	switch {
	case w.truncate && f.commits:
		c.data.cut(w.newSize)
		if w.tail != nil {
			c.restore(*w.tail, func(sector int) bool { return m.version(sector) <= i })
		}
		return kept
	case w.shrinks():
		p = zeros[:min(blocksFor(w.newSize)*pageSize, w.oldSize)-w.newSize]
	}
	bytes := 0
	eachSector(w.offset, w.offset+len(p), func(sector, from, to int) {
		if m.version(sector) > i {
			c.data.write(p[from-w.offset:to-w.offset], from)
			bytes += to - from
		}
	})
	if !w.truncate && bytes > 0 && bytes < w.length {
		c.disk.damaged = true
	}
	switch {
	case !w.truncate && bytes == w.length && (f.commits || w.end() <= m.size):
		return kept
	case f.result == torn || bytes > 0 && w.offset < m.size:
		return torn
	}
	return gone
}

// A crashResult is what a crash does to a write.
type crashResult uint8

const (
	kept crashResult = iota
	torn
	gone
)

// drawResult decides what a crash does to an unsynced write.
func drawResult(s *subject, c storage.Conditions) crashResult {
	lose := min(c.Lose, choice.Always)
	tear := min(c.Tear, choice.Always-lose)
	if lose+tear == 0 {
		return kept
	}
	answer := choice.Rate(s.rare("disk crash").N(uint64(choice.Always)))
	switch {
	case answer >= choice.Always-lose:
		return gone
	case answer >= choice.Always-lose-tear:
		return torn
	default:
		return kept
	}
}
