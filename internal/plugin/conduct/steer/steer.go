// Package steer lets the playground decide what the clients of a run send, and what becomes of single messages. The
// packages that do so are public, and users need none of it.
package steer

import (
	"time"
)

// A Script replaces the operations that the workload of one run would draw.
type Script struct {
	Requests []*Request // in the order of their times

	// NoCheckQuorum keeps a leader of the scenario raft from stepping down when it hears from no quorum, as in the
	// original paper. Otherwise there is hardly a moment with two leaders at which a person could send a request.
	NoCheckQuorum bool

	// The run sets these.
	Followed bool // a client has asked for its requests
	Prefers  bool // the store lets a client choose the server that it tries first
}

// A Request is an operation that a client begins at a time, or as soon as it has finished the one before.
type Request struct {
	At     time.Duration
	Client int // from 1
	Server int // that the client tries first, or 0

	Input any                 // for a workload with a store: a history.Input
	Draws map[string][]uint64 // for other workloads: the first answers of Client.Rand, by purpose

	// The run sets these: whether the client has begun it, and the length of the history before and after it.
	Begun         bool
	Before, After int
}

// Server returns the server for the request that a client has begun last, or 0. The script may be nil.
func (s *Script) Server(client int) (server int) {
	if s == nil {
		return 0
	}
	for _, r := range s.Requests {
		if r.Begun && r.Client == client {
			server = r.Server
		}
	}
	return server
}
