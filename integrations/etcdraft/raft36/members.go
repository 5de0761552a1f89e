//seedbed:allow the library's random election timeouts are replaced by those of the simulation

package raft36

import (
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"seedbed.example/integrations/etcdraft"
)

func newRawNode(config *raft.Config) (*raft.RawNode, error) { return raft.NewRawNode(config) }

func mustSync(rd *raft.Ready) bool { return rd.MustSync }

func setSnapshot(m *pb.Message, snapshot pb.Snapshot) { m.Snapshot = &snapshot }

func members(voters, learners []uint64) pb.ConfState {
	return pb.ConfState{Voters: voters, Learners: learners}
}

func votersAndLearners(s *pb.ConfState) (voters, learners []uint64) { return s.Voters, s.Learners }

func reads(rd *raft.Ready) (all []etcdraft.Read) {
	for _, read := range rd.ReadStates {
		all = append(all, etcdraft.Read{Index: read.Index, Context: string(read.RequestCtx)})
	}
	return all
}

// Change implements [etcdraft.Raft].
func (n *node) Change(c etcdraft.Change) {
	change := pb.ConfChangeV2{Changes: []pb.ConfChangeSingle{{Type: pb.ConfChangeAddNode, NodeID: c.Server}}}
	if c.Learner {
		change.Changes[0].Type = pb.ConfChangeAddLearnerNode
	}
	if c.Remove {
		change.Changes[0].Type = pb.ConfChangeRemoveNode
	}
	if c.Joint {
		change.Transition = pb.ConfChangeTransitionJointImplicit
	}
	_ = n.ProposeConfChange(change) // an error says that it was dropped
}

// apply changes the members.
func (n *node) apply(entry pb.Entry) {
	if entry.Type == pb.EntryConfChange {
		var change pb.ConfChange
		check(change.Unmarshal(entry.Data))
		n.members = *n.ApplyConfChange(change)
		return
	}
	var change pb.ConfChangeV2
	check(change.Unmarshal(entry.Data))
	n.members = *n.ApplyConfChange(change)
}
