package storage

import "seedbed.example/sim/choice"

// Crash simulates a power failure: unsynced changes are kept, lost or torn.
// What is left is durable. Operations on files that were opened before return
// [ErrCrashed].
func (d *Simulated) Crash() {
	d.crashes++
	d.crashNames()
	d.crashFiles(d.root)
}

// crashFiles decides what is left of all files in a directory and below.
func (d *Simulated) crashFiles(directory *Inode) {
	for _, name := range directory.Names() {
		n := directory.entries[name]
		if n.entries != nil {
			d.crashFiles(n)
			continue
		}
		if n.parent.entries[n.name] != n { // the crash lost one of several names
			n.move(place{directory, name})
		}
		d.crashFile(n)
		n.uncover()
	}
}

// crashFile undoes all unsynced writes of a file, and then repeats those that
// survive the crash.
func (d *Simulated) crashFile(n *Inode) {
	n.collect(0, n.size)
	n.memory = nil
	if len(n.pending) == 0 {
		return
	}
	s := n.subject()
	written := n.undo(0)
	lost, damaged := false, false
	for i, w := range n.pending {
		result := gone // of all writes after the first one that is lost or torn
		switch {
		case w.durable:
			result = kept
		case !w.dropped && (!lost || d.conditions.Reorder || w.mapped):
			result = drawResult(s, d.conditions)
		}
		if result == torn && w.truncate {
			result = kept // truncations are atomic
		}
		switch result {
		case kept:
			n.redo(w, written[i])
		case torn:
			n.tear(w, written[i], s)
			d.report("tear", s.name, w.length, nil)
		case gone:
			d.report("lose", s.name, w.length, nil)
		}
		lost, damaged = lost || result != kept && !w.mapped, damaged || result != kept
	}
	if damaged {
		d.report("left", s.name, n.size, nil)
	}
	n.settled += len(n.pending)
	n.pending, n.old, n.removed = nil, nil, nil
}

// tear writes some sectors of a write. If the last ones are missing, the file
// is shorter. Other missing sectors keep their old bytes, or zeros.
func (n *Inode) tear(w unsyncedWrite, written []byte, s *subject) {
	end := w.offset + w.length
	for at := w.offset; at < end; {
		next := min((at/SectorSize+1)*SectorSize, end)
		if s.sector.N(2) == 0 {
			n.put(written[at-w.offset:next-w.offset], at)
		}
		at = next
	}
}

// A crashResult is what a crash does to a write.
type crashResult uint8

const (
	kept crashResult = iota
	torn
	gone
)

// drawResult decides what a crash does to an unsynced write.
func drawResult(s *subject, c Conditions) crashResult {
	lose := min(c.Lose, choice.Always)
	tear := min(c.Tear, choice.Always-lose)
	if lose+tear == 0 {
		return kept
	}
	answer := choice.Rate(s.crash.N(uint64(choice.Always)))
	switch {
	case answer >= choice.Always-lose:
		return gone
	case answer >= choice.Always-lose-tear:
		return torn
	default:
		return kept
	}
}
