package lsm

import (
	"bytes"
	"slices"
)

// A Compaction is a policy that decides which tables are merged, and when.
type Compaction uint8

// The policies of compaction.
const (
	// Levelled gives each level one sorted run, [Options.Fanout] times as large as that above.
	Levelled Compaction = iota
	// Tiered merges the runs of a level when there are [Options.Fanout], into one of the next level.
	Tiered
	// NoCompaction merges nothing: reads get slower and slower.
	NoCompaction
)

// pick returns the tables that should be merged next, and the level for the result. There are
// none if all levels are small enough.
func (s *store) pick() (inputs []*table, level int) {
	limit := s.options.Memtable
	for i, tables := range s.levels {
		switch {
		case s.options.Compaction == NoCompaction:
		case s.options.Compaction == Tiered || i == 0:
			if len(tables) < s.options.Fanout {
				break
			}
			if inputs = slices.Clone(tables); s.options.Compaction == Levelled {
				inputs = s.withOverlapping(inputs, 1)
			}
			return inputs, i + 1
		case size(tables) > limit:
			return s.withOverlapping([]*table{s.next(i)}, i+1), i + 1
		}
		limit *= s.options.Fanout
	}
	return nil, 0
}

// next returns the table of a level whose turn it is to be merged into the next one: after the
// keys that were merged last.
func (s *store) next(level int) *table {
	order := func(a, b *table) int { return bytes.Compare(a.smallest, b.smallest) }
	left := slices.DeleteFunc(slices.Clone(s.levels[level]), func(t *table) bool { return bytes.Compare(t.smallest, s.moved[level]) <= 0 })
	if len(left) == 0 {
		left = s.levels[level]
	}
	next := slices.MinFunc(left, order)
	s.moved[level] = next.largest()
	return next
}

// withOverlapping adds the tables of a level whose keys are among those of the inputs.
func (s *store) withOverlapping(inputs []*table, level int) []*table {
	if level == len(s.levels) {
		return inputs
	}
	smallest, largest := inputs[0].smallest, inputs[0].largest()
	for _, t := range inputs {
		if bytes.Compare(t.smallest, smallest) < 0 {
			smallest = t.smallest
		}
		if bytes.Compare(t.largest(), largest) > 0 {
			largest = t.largest()
		}
	}
	for _, t := range s.levels[level] {
		if bytes.Compare(t.smallest, largest) <= 0 && bytes.Compare(smallest, t.largest()) <= 0 {
			inputs = append(inputs, t)
		}
	}
	return inputs
}
