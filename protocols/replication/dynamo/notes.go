package dynamo

import (
	"fmt"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
)

// The notes say in recorded runs what a node has decided. Each follows the node's name.

func (n *Node) noteRepeated(client sim.NodeID, m *Put) {
	if n.heard {
		n.env.Log("ignores write %d of %s: it is late or repeated", m.Number, narrate.Name(n.env, client))
	}
}

// noteWrite says what becomes of the versions that a key had before the write of v.
func (n *Node) noteWrite(m *Put, v Version, before, after Object) {
	if !n.heard {
		return
	}
	var seen, unseen, kept []Version
	for _, old := range before.Versions {
		switch {
		case after.contains(old.Dot):
			kept = append(kept, old)
		case m.Context.Clock.has(old.Dot):
			seen = append(seen, old)
		default:
			unseen = append(unseen, old)
		}
	}
	text := fmt.Sprintf("writes %s = %s", m.Key, describeVersions(v))
	if n.options.LastWriterWins {
		text += " with the timestamp " + describeTime(v.Time)
	}
	if !after.contains(v.Dot) {
		n.env.Log("%s, which loses against %s with %s", text, after.brief(), describeTime(after.Versions[0].Time))
		return
	}
	if len(seen) > 0 {
		text += fmt.Sprintf(", replaces %s, which the client has seen", describeVersions(seen...))
	}
	if len(unseen) > 0 {
		text += fmt.Sprintf(", replaces %s, which the client has not seen", describeVersions(unseen...))
	}
	if len(kept) > 0 {
		text += fmt.Sprintf(", keeps %s beside it", describeVersions(kept...))
	}
	n.env.Log("%s", text)
}

// describeTime returns a timestamp as the time of day on the clock that gave it.
func describeTime(timestamp uint64) string {
	return time.UnixMicro(int64(timestamp)).UTC().Format("15:04:05.000000")
}

// noteHint says whether the answer of a fallback counts towards the quorum of a write.
func (n *Node) noteHint(op *operation, from sim.NodeID, counts bool) {
	switch {
	case !n.heard || op.done || n.ring.isHome(from, op.key):
	case counts:
		n.env.Log("counts the hint on node %v towards the write quorum of %s", from, op.key)
	default:
		n.env.Log("does not count the hint on node %v towards the write quorum of %s", from, op.key)
	}
}

func (n *Node) noteQuorum(op *operation) {
	if !n.heard {
		return
	}
	nodes := sketch.And(narrate.NamesOf(n.env, op.answered.Members()))
	if _, write := op.request.(*Store); write {
		n.env.Log("acknowledges %s = %s, stored on %s", op.key, op.object.brief(), nodes)
		return
	}
	n.env.Log("answers %s = %s, read from %s", op.key, op.object.brief(), nodes)
}

func (n *Node) noteWant(from sim.NodeID, keys []string) {
	if n.heard {
		n.env.Log("lacks versions of %s that node %v has", sketch.And(keys), from)
	}
}

func (n *Node) noteForgetting(e entry) {
	switch {
	case !n.heard:
	case n.data.known.Clock.covers(e.Context.Clock):
		n.env.Log("drops the tombstone of %s: it knows all writes that it covers", e.key)
	default:
		n.env.Log("drops the tombstone of %s before it knows all writes that it covers", e.key)
	}
}
