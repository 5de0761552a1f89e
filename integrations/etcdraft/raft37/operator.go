package raft37

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A Call asks a server to call its library.
type Call struct {
	what string
	do   func(n *raft.RawNode)
}

// String says what is called.
func (c Call) String() string { return c.what }

// addOperators adds clients that send calls to any server at any moment, whatever its role is.
func (c *cluster) addOperators() {
	for _, operator := range []struct {
		name string
		draw func(*choice.Stream) Call
	}{{"changes of members", c.drawChange}, {"changes of the leader", c.drawLeadership}} {
		pause := chooseTicks(c.world, "most ticks between "+operator.name, 0, 30, 5)
		if pause == 0 {
			continue
		}
		c.world.Go(operator.name, func(p *sim.Process) {
			draw, pauses := p.Rand("call"), p.Rand("pause")
			wait := func() { p.Sleep(pause - pauses.Between(0, pause)) }
			for wait(); p.Elapsed() < span; wait() {
				p.Send(sim.NodeID(c.drawServer(draw)), operator.draw(draw))
			}
		})
	}
}

func (c *cluster) drawServer(draw *choice.Stream) uint64 { return 1 + draw.N(uint64(len(c.servers))) }

// drawLeadership draws a call that concerns who leads. An error of such a call says that it had no effect.
func (c *cluster) drawLeadership(draw *choice.Stream) Call {
	other := c.drawServer(draw)
	name := c.world.Name(sim.NodeID(other))
	return []Call{
		{"ReportUnreachable of " + name, func(n *raft.RawNode) { n.ReportUnreachable(other) }},
		{"TransferLeader to " + name, func(n *raft.RawNode) { n.TransferLeader(other) }},
		{"Campaign", func(n *raft.RawNode) { _ = n.Campaign() }},
		{"ForgetLeader", func(n *raft.RawNode) { _ = n.ForgetLeader() }},
	}[draw.N(4)]
}

// drawChange draws a change of up to three members, or the end of a joint configuration. It need not be valid: the
// state machine decides that.
func (c *cluster) drawChange(draw *choice.Stream) Call {
	kinds := []pb.ConfChangeType{
		pb.ConfChangeAddNode, pb.ConfChangeAddLearnerNode, pb.ConfChangeRemoveNode,
		pb.ConfChangeAddNode, pb.ConfChangeUpdateNode,
	}
	change := &pb.ConfChangeV2{Context: []byte(byOperator)}
	count, first := min([]uint64{1, 1, 2, 3, 0}[draw.N(5)], uint64(len(c.servers))), c.drawServer(draw)
	for i := range count {
		id := 1 + (first+i-1)%uint64(len(c.servers))
		kind := kinds[draw.N(uint64(len(kinds)))]
		change.Changes = append(change.Changes, &pb.ConfChangeSingle{Type: &kind, NodeId: &id})
	}
	var proposal pb.ConfChangeI = change
	switch form := draw.N(4); {
	case count == 0:
	case form < 3:
		change.Transition = pb.ConfChangeTransition(form).Enum()
	case count == 1:
		only := change.Changes[0]
		proposal = &pb.ConfChange{Type: only.Type, NodeId: only.NodeId, Context: change.Context}
	}
	propose := func(n *raft.RawNode) { _ = n.ProposeConfChange(proposal) }
	return Call{"ProposeConfChange " + describeChange(change), propose}
}
