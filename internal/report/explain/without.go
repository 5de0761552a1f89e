package explain

import (
	"fmt"
	"strings"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/base/prose"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// NameFault returns words for an entry of a run's plan that fit [Neighbor.Without].
func NameFault(r *scenarios.Result, e faults.Entry) string {
	e = friend.Of(r).Timed(e)
	text := Named(r, e.Fault)
	if crash, ok := e.Fault.(faults.Crash); ok && len(crash.Nodes) == 1 {
		text = "the crash of " + r.World.Name(crash.Nodes[0])
	} else {
		text = "the fault “" + text + "”"
	}
	if e.At == 0 {
		return text
	}
	return fmt.Sprintf("%s at %v", text, e.At)
}

// NameChoice returns words for the effect of a choice that fit [Neighbor.Without].
func NameChoice(r *scenarios.Result, key choice.Key) string {
	nth := prose.Ordinal(int(key.Index) + 1)
	effect, aboutMessage := strings.CutPrefix(key.Domain, "network ")
	var from, to sim.NodeID
	link, kind, _ := strings.Cut(key.Subject, " ")
	if _, err := fmt.Sscanf(link, "%d->%d", &from, &to); err != nil || !aboutMessage {
		return fmt.Sprintf("the choice “%s” for %s, #%d", key.Domain, key.Subject, key.Index)
	}
	if kind == segment {
		kind = "TCP segment"
	}
	if effect == "latency" {
		effect = "extra latency"
	}
	return fmt.Sprintf("the %s of the %s %s from %s to %s", effect, nth, kind, r.World.Name(from), r.World.Name(to))
}
