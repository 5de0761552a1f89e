package explain

import (
	"fmt"
	"slices"
	"time"

	"seedbed.example/sim"
)

// A pause is what a list of steps shows of a node that is paused: a late timer, or messages that wait for it.
type pause struct {
	node        sim.NodeID
	until, late time.Duration // of its latest timer
	messages    string        // in words; "" for a timer
}

// joinPauses makes one need of the late timer of a node and the messages that it holds up, since one pause has both effects.
func (fr *frame) joinPauses(needs []need) (joined []need) {
	for _, n := range needs {
		timer := slices.IndexFunc(joined, func(other need) bool {
			return n.pause != nil && other.pause != nil && other.pause.node == n.pause.node && other.pause.messages == ""
		})
		if timer < 0 || n.pause.messages == "" {
			joined = append(joined, n)
			continue
		}
		first := &joined[timer]
		p := first.pause
		first.text = fmt.Sprintf("from %v to %v: %s is paused, so its timer fires %v late, and it holds up %s",
			moment(p.until-p.late), moment(p.until), fr.name(p.node), moment(p.late), n.pause.messages)
		first.at, first.lines = p.until-p.late, slices.Concat(n.lines, first.lines)
		first.events = slices.Concat(first.events, n.events)
	}
	return joined
}

// punctual returns the nodes that the list of a run must not pause.
func (r *run) punctual() []int {
	if r.result.Config.Steps == nil {
		return nil
	}
	return r.result.Config.Steps.Punctual
}
