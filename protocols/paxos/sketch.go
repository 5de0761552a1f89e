package paxos

import (
	"cmp"
	"fmt"

	"seedbed.example/internal/plugin/record/sketch"
)

// sketch shows the server as acceptor, proposer and learner of the decree of its last message.
func (n *Node) sketch(s *sketch.Sketch) {
	d := cmp.Or(n.latest, &decree{name: sketch.None})
	promised, accepted, proposes, chosen := sketch.None, sketch.None, sketch.None, "not known"
	if d.promised != (Ballot{}) {
		promised = "ballot " + d.promised.String()
	}
	if d.accepted.exists() {
		accepted = describeProposal(d.accepted)
	}
	if d.chosen {
		chosen = sketch.Quote(d.chosenValue, 16)
	}
	switch d.phase {
	case preparing:
		s.Role("proposer, phase 1")
		proposes = "ballot " + d.ballot.String()
	case accepting:
		s.Role("proposer, phase 2")
		proposes = describeProposal(Proposal{d.ballot, d.value})
	case waiting:
		s.Role("proposer, preempted")
	default:
		s.Role("acceptor")
	}
	s.Short("decree", "%s", d.name)
	s.Short("promised", "%s", promised)
	s.Short("accepted", "%s", accepted)
	s.Short("proposes", "%s", proposes)
	s.Short("chosen", "%s", chosen)
	s.Notation("ballot 3.1 is round 3 of node 1")
}

// describeProposal returns a text such as `"A" in ballot 3.1`, without the word ballot if there is no room for it.
func describeProposal(p Proposal) string {
	value := sketch.Quote(p.Value, 8)
	text := fmt.Sprintf("%s in ballot %v", value, p.Ballot)
	if len("accepted")+len(text) > sketch.Width {
		return fmt.Sprintf("%s in %v", value, p.Ballot)
	}
	return text
}
