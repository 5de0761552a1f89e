package delivery

import (
	"fmt"

	"seedbed.example/internal/base/sketch"
)

// sketch shows the last records of each partition in the picture of the cluster.
func (b *Broker) sketch(s *sketch.Sketch) {
	for _, p := range b.partitions {
		var cells []sketch.Cell
		for i := max(0, len(p.records)-sketch.MaxCells); i < len(p.records); i++ {
			cell := sketch.Cell{Title: p.records[i]}
			if i >= p.durable {
				cell.Look = sketch.Open
			}
			cells = append(cells, cell)
		}
		s.Log(fmt.Sprintf("%s/%d", p.topic, p.number), len(p.records), cells...)
	}
	for _, g := range b.groups {
		s.Text("%s at %v", g.name, g.offsets)
	}
	s.Legend(sketch.Cell{}, "durable record")
	s.Legend(sketch.Cell{Look: sketch.Open}, "not synced")
}
