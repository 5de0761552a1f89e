package lsm

import (
	"bytes"
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
)

// sketch shows the memtable, how much of the log is synced, and the tables.
func (s *Server) sketch(k *sketch.Sketch) {
	store := s.store
	switch {
	case store.compaction != nil:
		k.Role(fmt.Sprint("compacts into level ", store.compaction.level))
	case store.frozen != nil:
		k.Role("flushes a memtable")
	default:
		k.Role("storage engine")
	}
	k.List("memtable", store.memtable.describe())
	k.Gauge("filled", store.memtable.size, s.options.Memtable)
	k.Short("fsynced", "%d of %s", store.synced, prose.Count(store.written, "write"))
	k.Row("level 0", tableCells(store.levels[:1], 0)...)
	k.Row("deeper", tableCells(store.levels[1:], 1)...)
	k.Legend(sketch.Cell{Text: "7"}, "table in file 7")
}

// describe returns the newest version of each key.
func (m *memtable) describe() (versions []string) {
	for i, e := range m.entries {
		switch {
		case i > 0 && bytes.Equal(e.key, m.entries[i-1].key):
		case e.deleted:
			versions = append(versions, fmt.Sprintf("%s deleted", e.key))
		default:
			versions = append(versions, fmt.Sprintf("%s = %s", e.key, firstWord(e.value)))
		}
	}
	return versions
}

// firstWord returns the beginning of a value, which can be long.
func firstWord(value []byte) string {
	const most = 8
	word, _, _ := bytes.Cut(value[:min(len(value), most)], []byte(" "))
	if len(word) < len(value) {
		return string(word) + "…"
	}
	return string(word)
}

// tableCells returns the newest tables of some levels, of which the first has the number first.
func tableCells(levels [][]*table, first int) (cells []sketch.Cell) {
	const most = 6
	for i, tables := range levels {
		for _, t := range tables[:min(len(tables), most-len(cells))] {
			title := fmt.Sprintf("%d bytes, one of %s in level %d", t.size, prose.Count(len(tables), "table"), first+i)
			cells = append(cells, sketch.Cell{Text: fmt.Sprint(t.number), Color: uint64(first + i), Title: title})
		}
	}
	if len(cells) == 0 {
		return []sketch.Cell{{Look: sketch.Empty, Title: "no table"}}
	}
	return cells
}
