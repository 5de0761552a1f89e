package testwriter

import (
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/conduct/steplist"
	"seedbed.example/sim"
)

// A stretch is a part of the list of steps in whose place some nodes run by themselves, with one call of Until or Settle.
type stretch struct {
	start, end int          // the index of its first step, and that of the step after its last
	side       []sim.NodeID // sorted; nil for all nodes
	goal       *goal        // nil if the side runs until no message is left
}

// A goal is a message that the last step of a stretch sends, and that a later step delivers.
type goal struct {
	packet   *engine.Packet
	toAnyone bool             // it is a part of a broadcast, so its receiver would tell a reader nothing
	earlier  []*engine.Packet // the messages that are sent within the stretch, which must not end it
}

// leastSaving is how many calls a stretch must save. Two single deliveries are as easy to read as one condition, and say more.
const leastSaving = 2

// fold replaces steps by stretches, from the first step on. Each stretch is the longest with which the script still fails.
func (w *writer) fold(best *draft) *draft {
	w.events = eventsForStretches

	// A stretch ends at another time than its steps did. That is no reason for a wait which the draft has not needed so far.
	var waits []detail
	for i := range w.outline.steps {
		wait := detail{sort: "wait", index: i}
		if !slices.Contains(best.details, wait) {
			waits = append(waits, wait)
		}
	}
	best.recipe = best.without(waits)

	packets := best.transcript.packets
	for start := 0; start < len(w.outline.steps) && w.running(); start++ {
		folded := w.foldFrom(best, start, packets)
		if folded != nil {
			best = folded
			start = best.stretches[len(best.stretches)-1].end - 1
		}
	}
	return best
}

// foldFrom returns a draft with one more stretch, which begins at a step, or nil. Packets has the message of each delivery.
func (w *writer) foldFrom(best *draft, start int, packets map[int]*engine.Packet) *draft {
	o := w.outline
	hasCall := func(i int) bool {
		_, ok := best.transcript.lineOf[o.steps[i].ID]
		return ok
	}
	if !hasCall(start) {
		return nil
	}
	var ends []int // that a stretch can have
	for i := start; i < len(o.steps) && o.isFoldable(i); i++ {
		if hasCall(i) {
			ends = append(ends, i+1)
		}
	}

	for n, end := range endsToTry(ends) {
		for _, candidate := range o.stretchesOf(start, end, o.sideOf(start, end, hasCall), n == 0, packets) {
			if !w.running() {
				return nil
			}
			r := best.recipe
			r.stretches = append(slices.Clip(r.stretches), candidate)
			folded := w.try(r, false)
			if folded != nil && folded.transcript.calls <= best.transcript.calls-leastSaving {
				return folded
			}
		}
	}
	return nil
}

// endsToTry returns some of the ascending ends of a stretch, the last first. Each costs a run, so of a great many it has only the
// last, the first and a few between those. Otherwise one step that can't be folded could use up the budget.
func endsToTry(ends []int) (selected []int) {
	const near = 16
	for left := len(ends); left > 0; {
		selected = append(selected, ends[left-1])
		if len(selected) < near || left <= near {
			left--
		} else {
			left -= left / 8
		}
	}
	return selected
}

// isFoldable reports whether nodes that run by themselves can take the step with an index. They begin no operation, and have no
// fault but the loss of messages.
func (o *outline) isFoldable(i int) bool {
	step := o.steps[i]
	isInterrupted := i+1 < len(o.steps) && o.steps[i+1].Within != ""
	switch step.Do {
	case steplist.Deliver:
		return !isInterrupted && !o.duplicated[step.Sending()]
	case steplist.Timer:
		return !isInterrupted
	}
	return false
}

// sideOf returns the nodes that take part in those steps of a stretch for which the script has a call.
func (o *outline) sideOf(start, end int, hasCall func(int) bool) (side []sim.NodeID) {
	for i := start; i < end; i++ {
		if !hasCall(i) {
			continue
		}
		side = append(side, sim.NodeID(o.steps[i].Node))
		if o.steps[i].Do == steplist.Deliver {
			side = append(side, sim.NodeID(o.steps[i].From))
		}
	}
	slices.Sort(side)
	return slices.Compact(side)
}

// stretchesOf returns the stretches that may replace some steps, the most telling first. IsLongest says that no further step
// could join them.
func (o *outline) stretchesOf(start, end int, side []sim.NodeID, isLongest bool, packets map[int]*engine.Packet) (all []stretch) {
	goal := o.goalOf(start, end, packets)
	if goal != nil {
		all = append(all, stretch{start, end, side, goal})
	}

	// If the next step is a delivery within the side, Settle would take that too, and a longer stretch has tried that already.
	isInside := func(node int) bool { return slices.Contains(side, sim.NodeID(node)) }
	if isLongest || o.steps[end].Do == steplist.Timer || !isInside(o.steps[end].Node) || !isInside(o.steps[end].From) {
		all = append(all, stretch{start, end, side, nil})
	}

	// A side loses its messages to the other nodes. The Setup may rule that out, and later steps may need those messages.
	if !o.mayLose || isLongest {
		for _, candidate := range all {
			candidate.side = nil
			all = append(all, candidate)
		}
	}
	return all
}

// goalOf returns the goal of some steps, or nil if the last of them sends nothing that is delivered.
func (o *outline) goalOf(start, end int, packets map[int]*engine.Packet) *goal {
	var g *goal
	for i := end; i < len(o.steps); i++ {
		p := packets[i]
		if p == nil || o.steps[i].By != o.steps[end-1].ID {
			continue
		}
		if g == nil {
			g = &goal{packet: p, toAnyone: p.From.Node() == p.To.Node()}
		} else if p.Kind.Full == g.packet.Kind.Full && p.To != g.packet.To {
			g.toAnyone = true
		}
	}
	if g == nil {
		return nil
	}
	for i := start; i < end; i++ {
		if packets[i] != nil {
			g.earlier = append(g.earlier, packets[i])
		}
	}
	return g
}
