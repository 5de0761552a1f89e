package crdt

import (
	"fmt"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/sim"
)

// The notes say in recorded runs what a server has decided. Each follows the server's name.

func (r *Replica) noteUpdate(u Update, a Answer) {
	switch {
	case r.noted == nil:
	case u.Object != "tags" && u.Value != "":
		r.env.Log("sets the %s to %q", u.Object, u.Value)
	case u.Object != "tags":
		r.env.Log("counts %+d in %s", u.Amount, u.Object)
	case u.Amount >= 0:
		r.env.Log("adds %s to tags as update %s", u.Value, a.Tag)
	case len(a.Replaced) == 0:
		r.env.Log("has no %s to remove from tags", u.Value)
	case r.rules.Removal(a.Replaced[0], u.Value) == u.Value:
		r.env.Log("removes %s from tags, whichever update adds it", u.Value)
	default:
		r.env.Log("removes %s from tags as added by %s, which it has seen", u.Value, describeTags(a.Replaced))
	}
}

// A merging is the merge of one object with that of another replica.
type merging struct {
	from   sim.NodeID
	object string
}

// noteMerge says what comes of a merge with the document of another replica, before it replaces the replica's own.
// Gossip repeats the same merges for ever, so it notes only those that differ from the last.
func (r *Replica) noteMerge(from sim.NodeID, other, merged Document) {
	if r.noted == nil {
		return
	}
	for _, object := range objects {
		own, _ := r.state.Document.describeObject(object, r.rules)
		theirs, changed := other.describeObject(object, r.rules)
		result, _ := merged.describeObject(object, r.rules)
		// Equal counts need a decision too: they may or may not count the same updates.
		counter := object == "views" || object == "votes"
		if !changed || !counter && own == theirs && own == result {
			continue
		}
		note := fmt.Sprintf("merges its %s (%s) with %s's (%s), and gets %s",
			object, own, narrate.Name(r.env, from), theirs, result)
		if note != r.noted[merging{from, object}] {
			r.noted[merging{from, object}] = note
			r.env.Log("%s", note)
		}
	}
}
