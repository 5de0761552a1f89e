package raft37

import (
	"encoding/json"
	"fmt"
	"slices"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"seedbed.example/integrations/etcdraft"
)

// byOperator is the context of the changes that the program proposes. The others are the library's own.
const byOperator = "operator"

// A state is the state machine of a server of [Contract].
type state struct {
	etcdraft.Store
	Index, Term uint64        // of the last applied entry
	Members     *pb.ConfState // as ApplyConfChange has returned them
	Changed     uint64        // the index of the last change of members
	Removed     []uint64      // the library forbids using these IDs again
}

func decodeState(data []byte) state {
	s := state{Store: etcdraft.NewStore(), Members: new(pb.ConfState)}
	if len(data) > 0 {
		check(json.Unmarshal(data, &s))
	}
	return s
}

func (s *state) encode() []byte {
	data, err := json.Marshal(s)
	check(err)
	return data
}

func (s *state) snapshot() *pb.Snapshot { return snapshot(s.Index, s.Term, s.Members, s.encode()) }

// accepts reports whether a committed change is to be applied. The library lets a program reject changes by its state
// machine alone, and panics at invalid ones, so this rejects each invalid change that the program has proposed.
func (s *state) accepts(change *pb.ConfChangeV2) bool {
	joint := len(s.Members.GetVotersOutgoing()) > 0
	switch {
	case string(change.GetContext()) != byOperator:
		return true
	case change.LeaveJoint():
		return joint && !s.Members.GetAutoLeave()
	case joint:
		return false
	}
	voters := slices.Clone(s.Members.GetVoters())
	for _, c := range change.GetChanges() {
		id := c.GetNodeId()
		if slices.Contains(s.Removed, id) {
			return false
		}
		switch c.GetType() {
		case pb.ConfChangeAddNode:
			voters = append(voters, id)
		case pb.ConfChangeAddLearnerNode, pb.ConfChangeRemoveNode:
			voters = slices.DeleteFunc(voters, func(voter uint64) bool { return voter == id })
		}
	}
	return len(voters) > 0
}

// change records the result of an accepted change.
func (s *state) change(change *pb.ConfChangeV2, members *pb.ConfState) {
	for _, c := range change.GetChanges() {
		if c.GetType() == pb.ConfChangeRemoveNode && isMember(s.Members, c.GetNodeId()) {
			s.Removed = append(s.Removed, c.GetNodeId())
		}
	}
	s.Members, s.Changed = members, s.Index
}

func isVoter(members *pb.ConfState, id uint64) bool {
	return slices.Contains(members.GetVoters(), id) || slices.Contains(members.GetVotersOutgoing(), id)
}

func isMember(members *pb.ConfState, id uint64) bool {
	return isVoter(members, id) || slices.Contains(members.GetLearners(), id)
}

// changeIn returns the change of members in an entry.
func changeIn(entry *pb.Entry) *pb.ConfChangeV2 {
	var change interface {
		proto.Message
		pb.ConfChangeI
	} = new(pb.ConfChangeV2)
	if entry.GetType() == pb.EntryConfChange {
		change = new(pb.ConfChange)
	}
	check(proto.Unmarshal(entry.GetData(), change))
	return change.AsV2()
}

func describeChange(change *pb.ConfChangeV2) string {
	if change.LeaveJoint() {
		return "to leave the joint configuration"
	}
	text := pb.ConfChangesToString(change.GetChanges())
	if automatic, joint := change.EnterJoint(); joint {
		text += fmt.Sprintf(" (joint, left automatically: %t)", automatic)
	}
	return text
}
