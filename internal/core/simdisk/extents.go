package simdisk

import (
	"slices"
	"sort"
)

// extents are a set of blocks of a file: sorted ranges that don't touch each other.
type extents []extent

// An extent is the blocks [from, to). A block has the size of a page.
type extent struct{ from, to int }

// blocksOf returns the blocks that have some of the bytes [from, to).
func blocksOf(from, to int) extent {
	if from >= to {
		return extent{}
	}
	return extent{from / pageSize, blocksFor(to)}
}

// blocksFor returns how many blocks some bytes take.
func blocksFor(bytes int) int { return (bytes + pageSize - 1) / pageSize }

// blocksAfter returns the blocks that a file of some size does not have.
func blocksAfter(size int) extent { return extent{blocksFor(size), everything / pageSize} }

func (e extent) overlaps(other extent) bool { return max(e.from, other.from) < min(e.to, other.to) }

// after returns the index of the first extent that ends after a block.
func (s extents) after(block int) int {
	if len(s) == 0 || s[0].to > block { // most files have one extent
		return 0
	}
	return sort.Search(len(s), func(i int) bool { return s[i].to > block })
}

func (s extents) has(block int) bool { return s.covers(extent{block, block + 1}) }

func (s extents) covers(e extent) bool {
	i := s.after(e.from)
	return e.from >= e.to || i < len(s) && s[i].from <= e.from && e.to <= s[i].to
}

// add adds blocks, and returns how many of them are new.
func (s *extents) add(e extent) (added int) {
	if s.covers(e) {
		return 0
	}
	if len(*s) == 0 {
		*s = append(*s, e)
		return e.to - e.from
	}
	first := s.after(e.from - 1)
	last := first
	for ; last < len(*s) && (*s)[last].from <= e.to; last++ {
		old := (*s)[last]
		e, added = extent{min(e.from, old.from), max(e.to, old.to)}, added-(old.to-old.from)
	}
	*s = slices.Replace(*s, first, last, e)
	return added + e.to - e.from
}

// remove removes blocks, and returns how many of them were there.
func (s *extents) remove(e extent) (removed int) {
	first := s.after(e.from)
	last := first
	var ends [2]extent
	rest := ends[:0]
	for ; last < len(*s) && (*s)[last].overlaps(e); last++ {
		old := (*s)[last]
		removed += min(old.to, e.to) - max(old.from, e.from)
		if old.from < e.from {
			rest = append(rest, extent{old.from, e.from})
		}
		if e.to < old.to {
			rest = append(rest, extent{e.to, old.to})
		}
	}
	*s = slices.Replace(*s, first, last, rest...)
	return removed
}

// gaps returns the parts of e that are not in the set.
func (s extents) gaps(e extent) (gaps extents) {
	for _, have := range s[s.after(e.from):] {
		if have.from >= e.to {
			break
		}
		if e.from < have.from {
			gaps = append(gaps, extent{e.from, have.from})
		}
		e.from = have.to
	}
	if e.from < e.to {
		gaps = append(gaps, e)
	}
	return gaps
}
