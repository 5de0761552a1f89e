package raft

import (
	"encoding/json"
	"time"

	"github.com/hashicorp/raft"

	"seedbed.example/sim/history"
)

// maintenance are the calls of an operator that leave the data, the members and the leader as they are. N is a random number.
var maintenance = []func(node *raft.Raft, n uint64) error{
	func(node *raft.Raft, _ uint64) error { return node.Snapshot().Error() },
	func(node *raft.Raft, _ uint64) error { return node.Barrier(time.Second).Error() },
	func(node *raft.Raft, _ uint64) error { return node.VerifyLeader().Error() },
	func(node *raft.Raft, _ uint64) error {
		node.Stats()
		return node.GetConfiguration().Error()
	},
	func(node *raft.Raft, n uint64) error { // of a member, as a server does that joins at each start
		name := servers[n%uint64(len(servers))]
		return node.AddVoter(raft.ServerID(name), raft.ServerAddress(name+":7000"), 0, time.Second).Error()
	},
	func(node *raft.Raft, n uint64) error { // many commands at once, as for a scan
		read, err := json.Marshal(history.Input{F: history.Read})
		for range 1 + n%32 {
			node.Apply(read, time.Second)
		}
		return err
	},
	func(node *raft.Raft, n uint64) error {
		config := node.ReloadableConfig()
		config.TrailingLogs, config.SnapshotThreshold = n%4, 1+n/4%4
		return node.ReloadConfig(config)
	},
}

// Maintain begins one of these calls, which overlaps the operations that follow. It may fail.
func (s *Server) Maintain(n uint64, _ *struct{}) error {
	calls := uint64(len(maintenance))
	go maintenance[n%calls](s.node, n/calls)
	return nil
}
