package paxos

import "seedbed.example/internal/base/sketch"

// sketch describes the server for the picture of the cluster: the ballots of the decree of its last message.
func (n *Node) sketch(s *sketch.Sketch) {
	d := n.latest
	if d == nil {
		s.Text("knows %d decrees", len(n.decrees))
		return
	}
	ballot := func(b Ballot, look sketch.Look) sketch.Cell {
		if b == (Ballot{}) {
			return sketch.Cell{Look: sketch.Empty, Title: "none"}
		}
		return sketch.Cell{Text: b.String(), Look: look, Color: uint64(b.Proposer)}
	}
	switch {
	case d.chosen:
		s.Role(d.name + " is " + d.chosenValue)
	case d.phase != idle:
		s.Role(d.phase.String() + " " + d.ballot.String())
	}
	s.Row("promised", ballot(d.promised, sketch.Open))
	accepted := []sketch.Cell{ballot(d.accepted.Ballot, sketch.Solid)}
	if d.accepted.Exists() {
		accepted = append(accepted, sketch.Cell{Text: d.accepted.Value, Look: sketch.Faded, Title: "the value"})
	}
	s.Row("accepted", accepted...)
	s.Text("decree %s", d.name)
	s.Legend(ballot(Ballot{3, 1}, sketch.Solid), "ballot: round 3 of node 1")
	s.Legend(sketch.Cell{Text: "v", Look: sketch.Faded}, "its value")
}
