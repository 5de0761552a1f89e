package dynamo

import (
	"cmp"
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
)

// sketch shows the versions of the key that the node has stored last, and its hints.
func (n *Node) sketch(s *sketch.Sketch) {
	key := n.latest
	if key == "" && len(n.data.entries) > 0 { // it has restarted
		key = n.data.entries[0].key
	}
	var object Object
	if key != "" {
		object = n.object(key)
	}
	var values, coordinators []string
	for _, v := range object.Versions {
		value := sketch.Quote(v.Value, 8)
		if v.Deleted {
			value = "tombstone"
		}
		values = append(values, value)
		coordinators = append(coordinators, fmt.Sprintf("node %v", v.Dot.Node))
	}
	writes := uint64(0)
	for _, d := range object.Context.Clock {
		writes += d.Count
	}
	homes, _ := n.hintsFor()

	s.Role("replica")
	s.Short("key", "%s", cmp.Or(key, sketch.None))
	s.List("versions", values)
	s.List("written at", coordinators)
	s.Field("has seen", "%s", prose.Count(writes, "write"))
	s.List("hints for", narrate.NamesOf(n.env, homes))
}
