package faults

import (
	"time"

	"seedbed.example/internal/core/faultkind"
)

// EndingBy returns a plan in which servers are killed instead of crashing, or are stopped instead of both. End is
// [faultkind.Kill] or [faultkind.Stop]. An entry that has no such form stays as it is.
func (p Plan) EndingBy(end faultkind.ID) (gentler Plan) {
	isHarsher := func(kind faultkind.ID) bool { return kind == faultkind.Crash || kind == faultkind.Kill }
	for _, e := range p {
		switch f := e.Fault.(type) {
		case Crash:
			gentler = append(gentler, Kill(f).endingBy(end, e)...)
			continue
		case Kill:
			gentler = append(gentler, f.endingBy(end, e)...)
			continue
		case Outage:
			if isHarsher(f.Then) {
				f.Then = end
			}
			e.Fault = f
		case Place:
			if f.then() == faultkind.Crash && end == faultkind.Kill { // no stop comes in the middle of an operation
				f.Then, f.Outcome = string(end), 0
			}
			e.Fault = f
		case Point:
			if f.then() == faultkind.Crash && end == faultkind.Kill {
				f.Then = string(end)
			}
			e.Fault = f
		}
		gentler = append(gentler, e)
	}
	return gentler
}

// endingBy returns the entries that end the same servers at the time of another entry.
func (f Kill) endingBy(end faultkind.ID, e Entry) (entries []Entry) {
	if end == faultkind.Kill {
		return []Entry{{e.At, e.For, f}}
	}
	for _, node := range f.Nodes {
		entries = append(entries, Entry{e.At, e.For, Stop{Node: node, Grace: Duration(30 * time.Second)}})
	}
	return entries
}
