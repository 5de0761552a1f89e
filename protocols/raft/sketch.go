package raft

import "seedbed.example/internal/base/sketch"

// sketch describes the server for the picture of the cluster.
func (n *Node) sketch(s *sketch.Sketch) {
	s.Role(n.role.String())
	sketch.ReplicatedLog(s, "term", n.log.Base().Index, n.log.LastIndex(), n.commitIndex, n.log.Term)
	s.Text("term %d, commit %d", n.currentTerm, n.commitIndex)
}
