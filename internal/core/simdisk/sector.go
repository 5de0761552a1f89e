package simdisk

import (
	"slices"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/storage"
)

// eachSector calls f for each part of the bytes [from, to) that is in another sector.
func eachSector(from, to int, f func(sector, from, to int)) {
	for from < to {
		next := min((from/storage.SectorSize+1)*storage.SectorSize, to)
		f(from/storage.SectorSize, from, next)
		from = next
	}
}

// rot flips bits in sectors of the bytes [from, to), at the rate of BitRot.
func (n *Inode) rot(s *subject, from, to int) {
	rate := n.disk.conditions.BitRot
	if rate == 0 {
		return
	}
	for at := from; at < to; at = (at/storage.SectorSize + 1) * storage.SectorSize {
		if s.rare("disk bit rot").Occurs(rate) {
			n.rotOneBit(s, at, min((at/storage.SectorSize+1)*storage.SectorSize, to))
		}
	}
}

// rotLastWrite flips a bit of the last synced write, if some of it is among the bytes [from, to), at the rate of LastWriteRot.
func (n *Inode) rotLastWrite(s *subject, from, to int) {
	rate := n.disk.conditions.LastWriteRot
	from, to = max(from, n.lastSynced.from), min(to, n.lastSynced.to)
	if rate > 0 && from < to && s.rare("disk bit rot").Occurs(rate) {
		n.rotOneBit(s, from, to)
		n.lastSynced = extent{}
	}
}

// rotOneBit flips one bit of the bytes [from, to).
func (n *Inode) rotOneBit(s *subject, from, to int) {
	bit := s.rare("disk rotten bit").N(uint64(to-from) * 8)
	n.flip(from+int(bit/8), 1<<(bit%8))
	n.disk.corrupt = true
	n.disk.report(opkind.Rot, s.name, 1, nil)
}

// flip flips bits of a byte.
func (n *Inode) flip(offset int, bits byte) {
	var b [1]byte
	n.data.read(b[:], offset)
	b[0] ^= bits
	n.data.write(b[:], offset)
	if n.memory != nil {
		n.load(b[:], offset)
		b[0] ^= bits
		n.memory.WriteAt(b[:], offset)
	}
}

// readable reports whether the bytes [from, to) can be read. It makes sectors
// unreadable at the rate of Unreadable.
func (n *Inode) readable(s *subject, from, to int) bool {
	rate := n.disk.conditions.Unreadable
	if rate == 0 && len(n.bad) == 0 {
		return true
	}
	good := true
	for sector := from / storage.SectorSize; sector*storage.SectorSize < to; sector++ {
		bad := slices.Contains(n.bad, sector)
		if !bad && s.rare("disk unreadable sector").Occurs(rate) {
			bad, n.bad = true, append(n.bad, sector)
			n.disk.lostSector = true
		}
		good = good && !bad
	}
	return good
}

// repair makes sectors readable that are completely within [from, to), because
// a write has replaced them.
func (n *Inode) repair(from, to int) {
	if len(n.bad) == 0 {
		return
	}
	n.bad = slices.DeleteFunc(n.bad, func(sector int) bool {
		return sector*storage.SectorSize >= from && (sector+1)*storage.SectorSize <= to
	})
}

// A misplacedSector has other contents on the disk than in the page cache. The
// node sees this after a crash.
type misplacedSector struct {
	sector int
	holds  []byte
}

// misdirect misdirects those of the first count pending writes that a sync of the bytes
// [from, to) makes durable, at the rate of Misdirect. One sector of the write keeps its old contents, and
// the new contents overwrite a sector outside the write. Sectors that are written
// correctly are no longer misplaced.
func (n *Inode) misdirect(s *subject, count, from, to int) {
	rate := n.disk.conditions.Misdirect
	if rate == 0 && len(n.misplaced) == 0 {
		return
	}
	for i, w := range n.pending[:count] {
		if w.dropped || w.durable || w.length == 0 || !w.within(from, to) {
			continue
		}
		first, last := w.offset/storage.SectorSize, (w.offset+w.length-1)/storage.SectorSize
		n.misplaced = slices.DeleteFunc(n.misplaced, func(m misplacedSector) bool { return m.sector >= first && m.sector <= last })
		if s.rare("disk misdirected write").Occurs(rate) {
			n.misplace(s, i, first, last)
		}
	}
}

// misplace makes one of the sectors from first to last, which are those of the
// i-th pending write, overwrite a sector outside this range, if there is one.
func (n *Inode) misplace(s *subject, i, first, last int) {
	held := (n.pending[i].oldSize + storage.SectorSize - 1) / storage.SectorSize
	others := held - max(0, min(held, last+1)-first)
	if others <= 0 {
		return
	}
	sector := first + int(s.rare("disk misdirected sector").N(uint64(last-first+1)))
	victim := int(s.rare("disk misdirected sector").N(uint64(others)))
	if victim >= first {
		victim += last - first + 1
	}
	n.misplaced = append(n.misplaced, misplacedSector{sector, n.sectorBefore(i, sector)}, misplacedSector{victim, n.sector(sector)})
	n.disk.corrupt = true
	n.disk.report(opkind.Misdirect, s.name, storage.SectorSize, nil)
}

// sector returns the contents of a sector, filled with zeros if the file ends in
// it.
func (n *Inode) sector(sector int) []byte {
	content := make([]byte, storage.SectorSize)
	n.data.read(content, sector*storage.SectorSize)
	return content
}

// sectorBefore returns the contents of a sector before the i-th pending write.
func (n *Inode) sectorBefore(i, sector int) []byte {
	written := n.undo(i)
	content := n.sector(sector)
	for j, w := range n.pending[i:] {
		n.redo(w, written[j])
	}
	return content
}

// uncover replaces the contents of misplaced sectors by what is on the disk.
func (n *Inode) uncover() {
	for _, m := range n.misplaced {
		if at := m.sector * storage.SectorSize; at < n.size {
			n.data.write(m.holds[:min(storage.SectorSize, n.size-at)], at)
		}
	}
	n.misplaced = nil
}
