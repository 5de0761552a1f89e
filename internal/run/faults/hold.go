package faults

import (
	"fmt"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
)

// Hold keeps back the messages that From sends to To while the fault lasts. They arrive when it has been over for the time
// Late. Unlike after a [Clog], the messages that are sent in between overtake them, as when a connection stalls and the sender
// opens another. An entry with a Hold needs a duration.
type Hold struct {
	From sim.NodeID `json:"from" doc:"the sender"`
	To   sim.NodeID `json:"to" doc:"the receiver"`
	Late Duration   `json:"late,omitempty" doc:"how long after the end of the fault the messages arrive" range:"1ns..876000h"`
}

func (Hold) row() row {
	return row{
		id:        faultkind.Hold,
		family:    Links,
		summary:   "the messages on a link are held back, and arrive after later ones",
		standsFor: "stalled connection that its sender replaces",
		drawnBy:   "a reaction",
		effects:   []faultkind.ID{faultkind.Delay, faultkind.Clog, faultkind.Reorder},
		ofSearch:  true,
		needsEnd:  true,
	}
}

func (f Hold) String() string {
	text := fmt.Sprintf("hold back the messages from node %v to node %v", f.From, f.To)
	if f.Late > 0 {
		text += fmt.Sprintf(", and deliver them %v later", f.Late)
	}
	return text
}

func (f Hold) check(s Shape) error { return Clog{From: f.From, To: f.To}.check(s) }

func (f Hold) inject(in *Injector) func() {
	hit := in.awaitHit()
	release := in.ends + time.Duration(f.Late)
	return watch.AtMessages(in.world, func(p *engine.Operation) {
		onLink := p.Op == opkind.Message && p.Node == int(f.From) && p.Peer == int(f.To)
		if onLink && p.Fate == (simnet.Fate{}) && p.Now < release {
			p.Fate.Late = release - p.Now
			hit()
		}
	})
}
