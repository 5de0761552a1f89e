package raft

import (
	"fmt"

	"seedbed.example/sim"
)

// Messages between clients and servers.
type (
	// OpenSession opens a client session (dissertation 6.3). The Reply contains
	// the Session.
	OpenSession struct{}
	// Propose executes a command, once for each Sequence of the Session. Sequence
	// numbers start at 1. A client repeats a request until it is answered, before
	// it sends the next one.
	Propose struct {
		Session  uint64
		Sequence uint64
		Command  []byte
	}
	// Read queries the state machine.
	Read struct {
		Query []byte
	}
	// ChangeMembership changes the configuration (§6). It is answered when the new
	// configuration is committed.
	ChangeMembership struct {
		Voters   []sim.NodeID
		Learners []sim.NodeID
	}
	// TransferLeadership makes the leader transfer its leadership to Target
	// (dissertation 3.10). It is answered when the transfer has started.
	TransferLeadership struct {
		Target sim.NodeID
	}
	// Reply answers all requests.
	Reply struct {
		Status  Status
		Leader  sim.NodeID // with NotLeader: the current leader, 0 if unknown
		Session uint64     // to OpenSession
		Result  []byte     // to Propose and Read
	}
)

// A Status is the outcome of a client's request.
type Status uint8

// The outcomes of a request.
const (
	OK             Status = iota
	NotLeader             // try another server; the request may still take effect
	Busy                  // try again later: a membership change or leadership transfer is in progress
	SessionExpired        // the session does not exist any more; the command was not executed
	Rejected              // the request is invalid
)

// String returns the status's name.
func (s Status) String() string {
	return [...]string{"ok", "not leader", "busy", "session expired", "rejected"}[s]
}

// Size implements [sim.Sized]. It is the approximate size on the network.
func (m *Propose) Size() int { return 64 + len(m.Command) }

// The String methods format messages in traces.

func (m *OpenSession) String() string { return "" }

func (m *Propose) String() string {
	return fmt.Sprintf("session %d, number %d, %q", m.Session, m.Sequence, m.Command)
}

func (m *Read) String() string { return fmt.Sprintf("%q", m.Query) }

func (m *ChangeMembership) String() string {
	return Configuration{Voters: m.Voters, Learners: m.Learners}.String()
}

func (m *TransferLeadership) String() string { return fmt.Sprintf("to node %v", m.Target) }

func (m *Reply) String() string {
	switch {
	case m.Status == NotLeader && m.Leader != 0:
		return fmt.Sprintf("not leader, try node %v", m.Leader)
	case m.Session != 0:
		return fmt.Sprintf("%v, session %d", m.Status, m.Session)
	case m.Result != nil:
		return fmt.Sprintf("%v, %q", m.Status, m.Result)
	default:
		return m.Status.String()
	}
}
