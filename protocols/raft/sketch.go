package raft

import (
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
)

// sketch describes the server for the picture of the cluster.
func (n *Node) sketch(s *sketch.Sketch) {
	s.Role(n.role.String())
	sketch.ReplicatedLog(s, "term", n.log.Base().Index, n.log.LastIndex(), n.commitIndex, n.log.Term)
	if store, ok := n.machine.state.(interface{ Values() map[string]string }); ok {
		s.Values("values", store.Values())
	}
	s.Field("term", "%d", n.currentTerm)
	s.Field("commit index", "%d", n.commitIndex)
	switch n.leader {
	case 0:
		s.Field("leader", "not known")
	case n.id:
		s.Field("leader", "itself")
	default:
		s.Short("leader", "%s", narrate.Name(n.env, n.leader))
	}
}
