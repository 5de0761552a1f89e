package sketch

import "fmt"

// ReplicatedLog adds the end of a log like Raft's, of which a snapshot has replaced the entries up to base. Epoch is
// the protocol's word for a term, and termOf returns that of an entry if it is known.
func ReplicatedLog(s *Sketch, epoch string, base, last, committed uint64, termOf func(uint64) (uint64, bool)) {
	var cells []Cell
	for index := last - min(last, MaxCells) + 1; index <= last; index++ {
		var cell Cell
		if term, known := termOf(index); known {
			cell = Cell{Text: fmt.Sprint(term), Color: term}
		}
		switch {
		case index < base:
			cell.Look = Faded
		case index > max(base, committed):
			cell.Look = Open
		}
		cells = append(cells, cell)
	}
	s.Log("log", int(last), cells...)
	s.Legend(Cell{Text: "2", Color: 2}, "committed entry of "+epoch+" 2")
	s.Legend(Cell{Text: "2", Color: 2, Look: Open}, "not committed")
	s.Legend(Cell{Look: Faded}, "in a snapshot")
	s.Notation("3@2 is entry 3 of " + epoch + " 2")
}
