package raft

import (
	"fmt"
	"hash/fnv"

	"github.com/hashicorp/raft"

	"seedbed.example/sim/history"
)

// A witness is told what a server does, as scenarios.Replicas is. A binary has none.
type witness interface {
	Applied(replica string, position uint64, value string)
	Restored(replica string, position uint64)
}

// Progress is how far a state machine is. Its snapshots have it too.
type Progress struct {
	Index uint64 // of the last command
	// Hash is of all commands and their indexes. A state machine does not see the other entries of the log, so this is
	// what shows that one server has a command where another has a barrier.
	Hash uint32
}

// progressKey is the key of the [Progress] in a snapshot.
const progressKey = "#"

// track notes that the state machine applies a command.
func (s *store) track(entry *raft.Log, command history.Input) {
	if s.progress == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	h := fnv.New32a()
	fmt.Fprintf(h, "%d %d %s", s.progress.Hash, entry.Index, entry.Data)
	*s.progress = Progress{entry.Index, h.Sum32()}
	if s.witness != nil {
		s.witness.Applied(s.name, entry.Index, fmt.Sprintf("%v, hash %08x", command, s.progress.Hash))
	}
}

// Progress returns how far the server's state machine is.
func (s *Server) Progress(_ struct{}, out *Progress) error {
	s.store.mu.Lock()
	defer s.store.mu.Unlock()
	*out = *s.store.progress
	return nil
}
