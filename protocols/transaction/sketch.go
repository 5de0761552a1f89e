package transaction

import (
	"maps"
	"slices"
	"strings"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim/history"
)

const notation = "T4.2 is the second transaction of the client at address 4"

// An ended transaction is one for which a shard had voted yes.
type ended struct {
	id        ID
	committed bool
}

// sketch shows the shard's committed lists, its locks, and how far its transactions have come.
func (s *Shard) sketch(k *sketch.Sketch) {
	var lists, locks, prepared, waiting []string
	for _, key := range slices.Sorted(maps.Keys(s.lists)) {
		elements := s.lists[key].elements
		if len(elements) > 0 {
			lists = append(lists, key+" = "+describeList(elements))
		}
	}
	for _, b := range s.branches {
		if b.prepared {
			prepared = append(prepared, b.ID.String())
		} else {
			waiting = append(waiting, b.ID.String())
		}
		for _, step := range b.answers {
			if (step.F != history.Read || s.locksReads()) && !slices.Contains(locks, step.Key) {
				locks = append(locks, step.Key)
			}
		}
	}
	k.Role("participant")
	k.List("lists", lists)
	k.List("voted yes", prepared)
	k.List("locked", locks)
	k.List("waiting", waiting)
	switch {
	case s.ended.id == ID{}:
		k.Field("last ended", sketch.None)
	case s.ended.committed:
		k.Short("last ended", "%v committed", s.ended.id)
	default:
		k.Short("last ended", "%v aborted", s.ended.id)
	}
	k.Notation(notation)
}

// describeList returns the last elements of a list: "[… B C]".
func describeList(elements []string) string {
	const most = 10 // characters, unless the last element alone has more
	first := len(elements) - 1
	for first > 0 && len(strings.Join(elements[first-1:], " ")) <= most {
		first--
	}
	text := strings.Join(elements[first:], " ")
	if first > 0 {
		text = "… " + text
	}
	return "[" + text + "]"
}

// sketch shows the two phases of the coordinator's latest transaction.
func (c *Coordinator) sketch(k *sketch.Sketch) {
	t := c.shown
	if t == nil && len(c.open) > 0 { // it has restarted
		t = c.open[0]
	}
	id, decision := sketch.None, sketch.None
	var votes, acks []string
	if t != nil {
		id, decision = t.id.String(), "not yet"
		if t.outcome != nil {
			decision = "commit" // also if the client is told that the result is unknown
		}
		if t.outcome != nil && t.outcome.Result == Aborted {
			decision = "abort"
		}
		for _, p := range t.participants {
			if p.voted {
				votes = append(votes, narrate.Name(c.env, p.shard))
			}
			if p.acked {
				acks = append(acks, narrate.Name(c.env, p.shard))
			}
		}
	}
	k.Short("transaction", "%s", id)
	k.List("voted yes", votes)
	k.Field("decision", "%s", decision)
	k.List("confirmed by", acks)
	k.Field("open in all", "%d", len(c.open))
	k.Notation(notation)
}
