//seedbed:allow the library's random election timeouts are replaced by those of the simulation

package coreos

import (
	"reflect"

	"github.com/coreos/etcd/raft"
	pb "github.com/coreos/etcd/raft/raftpb"

	"seedbed.example/integrations/etcdraft"
)

func newRawNode(config *raft.Config) (*raft.RawNode, error) { return raft.NewRawNode(config, nil) }

// Fields that not all versions have: MustSync is new in version 3.2, and ReadStates in 3.1.
var (
	mustSyncField, hasMustSync = reflect.TypeFor[raft.Ready]().FieldByName("MustSync")
	readsField, hasReads       = reflect.TypeFor[raft.Ready]().FieldByName("ReadStates")
)

func mustSync(rd *raft.Ready) bool {
	return !hasMustSync || reflect.ValueOf(rd).Elem().FieldByIndex(mustSyncField.Index).Bool()
}

func reads(rd *raft.Ready) (all []etcdraft.Read) {
	if !hasReads {
		return nil
	}
	states := reflect.ValueOf(rd).Elem().FieldByIndex(readsField.Index)
	for i := range states.Len() {
		read := states.Index(i)
		all = append(all, etcdraft.Read{Index: read.FieldByName("Index").Uint(), Context: string(read.FieldByName("RequestCtx").Bytes())})
	}
	return all
}

func setSnapshot(m *pb.Message, snapshot pb.Snapshot) { m.Snapshot = snapshot }

// members returns the initial members. Before version 3.3 there are no learners.
func members(voters, learners []uint64) pb.ConfState {
	s := pb.ConfState{Nodes: voters}
	if f := reflect.ValueOf(&s).Elem().FieldByName("Learners"); f.IsValid() {
		f.Set(reflect.ValueOf(learners))
	}
	return s
}

func votersAndLearners(s *pb.ConfState) (voters, learners []uint64) {
	if f := reflect.ValueOf(s).Elem().FieldByName("Learners"); f.IsValid() {
		learners = f.Interface().([]uint64)
	}
	return s.Nodes, learners
}

// addLearner is the type of a change that adds a learner: pb.ConfChangeAddLearnerNode, which is new in version 3.3.
const addLearner pb.ConfChangeType = 3

// Change implements [etcdraft.Raft].
func (n *node) Change(c etcdraft.Change) {
	change := pb.ConfChange{Type: pb.ConfChangeAddNode, NodeID: c.Server}
	if c.Learner {
		change.Type = addLearner
	}
	if c.Remove {
		change.Type = pb.ConfChangeRemoveNode
	}
	if _, known := pb.ConfChangeType_name[int32(change.Type)]; known {
		_ = n.ProposeConfChange(change) // an error says that it was dropped
	}
}

// apply changes the members.
func (n *node) apply(entry pb.Entry) {
	var change pb.ConfChange
	check(change.Unmarshal(entry.Data))
	n.members = *n.ApplyConfChange(change)
}
