package lsm

import (
	"fmt"

	"seedbed.example/internal/base/sketch"
)

// sketch shows the memtable and the tables of each level in the picture of the cluster.
func (s *Server) sketch(k *sketch.Sketch) {
	store := s.store
	switch {
	case store.compaction != nil:
		k.Role(fmt.Sprint("compacts into L", store.compaction.level))
	case store.frozen != nil:
		k.Role("flushes")
	}
	k.Gauge("memtable", store.memtable.size, s.options.Memtable)
	for level, tables := range store.levels {
		var cells []sketch.Cell
		for _, t := range tables[:min(len(tables), sketch.MaxCells)] {
			title := fmt.Sprintf("%d bytes, one of %d tables", t.size, len(tables))
			cells = append(cells, sketch.Cell{Text: fmt.Sprint(t.number), Color: uint64(level), Title: title})
		}
		k.Row(fmt.Sprint("L", level), cells...)
	}
	k.Text("%d writes, %d durable", store.written, store.durable)
	k.Legend(sketch.Cell{Text: "7"}, "table in file 7")
}
