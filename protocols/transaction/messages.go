package transaction

import (
	"fmt"
	"strings"

	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// An ID identifies a transaction. A client numbers its transactions from 1.
type ID struct {
	Client sim.NodeID
	Number uint64
}

// Messages between clients and coordinators. Messages are sent by pointer and must not be changed afterwards.
type (
	// Begin asks a coordinator whether it is up.
	Begin struct{}
	// Begun answers a Begin.
	Begun struct {
		Coordinator sim.NodeID
		Incarnation uint64 // of the coordinator
		Time        uint64 // of its logical clock: the transaction's snapshot, and its age
	}
	// Execute asks the coordinator that has answered a Begin to execute a transaction.
	Execute struct {
		ID          ID
		Incarnation uint64 // from Begun
		Snapshot    uint64 // from Begun
		Age         uint64 // the same from the first try
		Steps       []history.Step
	}
	// Outcome answers an Execute.
	Outcome struct {
		Result Result
		Steps  []history.Step // with the values read, if the transaction is committed
	}
)

// A Result is what a client learns about its transaction.
type Result uint8

// The results of a transaction.
const (
	Aborted   Result = iota // it had no effect
	Committed               // it has taken effect
	Unknown                 // the coordinator has restarted since
)

// Messages between a coordinator and the participants of a transaction: the shards that it reads or changes.
type (
	// Prepare asks a shard to execute its part of a transaction, and to vote.
	Prepare struct {
		ID           ID
		Snapshot     uint64
		Age          uint64
		Steps        []history.Step
		Participants []sim.NodeID
	}
	// Vote answers a Prepare. With Yes, the shard is prepared: it can commit and abort, and has locked what it has read and
	// changed. In Paxos Commit, it sends that in a Phase2a. A shard can send a no after its yes: the coordinator aborts then, unless it has
	// decided.
	Vote struct {
		ID    ID
		Shard sim.NodeID
		Yes   bool
		Time  uint64         // of the shard's logical clock. The transaction is committed at the greatest of them
		Steps []history.Step // with the values read
	}
	// Commit says that the transaction is committed. The shard answers with an Ack.
	Commit struct {
		ID   ID
		Time uint64
	}
	// Abort says that the transaction is aborted. It has no answer.
	Abort struct{ ID ID }
	// Ack says that a Commit is durable.
	Ack struct{ ID ID }
	// Inquire asks for the outcome of a transaction for which the shard has voted.
	Inquire struct {
		ID           ID
		Participants []sim.NodeID
	}
)

// Messages of Paxos Commit, between leaders and acceptors.
type (
	// Phase1a asks an acceptor to take part in a ballot.
	Phase1a struct {
		ID     ID
		Ballot uint64
	}
	// Phase1b says that the acceptor takes part in the ballot, and which votes it has accepted before.
	Phase1b struct {
		ID       ID
		Ballot   uint64
		Accepted []accepted
	}
	// Phase2a asks an acceptor to accept votes. In ballot 0, each shard sends its own.
	Phase2a struct {
		ID     ID
		Ballot uint64
		Leader sim.NodeID
		Votes  []Vote
	}
	// Phase2b tells the leader that the acceptor has accepted the votes of a [Phase2a].
	Phase2b struct {
		ID     ID
		Ballot uint64
		Votes  []Vote
	}
	// Preempted says that the acceptor takes part in a higher ballot.
	Preempted struct {
		ID     ID
		Ballot uint64 // the higher one
	}
)

// The strings are shown in traces.

func (id ID) String() string { return fmt.Sprintf("T%v.%d", id.Client, id.Number) }

func (r Result) String() string { return [...]string{"aborted", "committed", "unknown"}[r] }

func (m *Begun) String() string {
	return fmt.Sprintf("snapshot at time %d, incarnation %d", m.Time, m.Incarnation)
}
func (m *Execute) String() string { return describe(m.ID, m.Steps) }
func (m *Outcome) String() string { return m.Result.String() }
func (m *Prepare) String() string { return describe(m.ID, m.Steps) }
func (m *Commit) String() string  { return m.ID.String() }
func (m *Abort) String() string   { return m.ID.String() }
func (m *Ack) String() string     { return m.ID.String() + " is committed here" }
func (m *Inquire) String() string { return "the outcome of " + m.ID.String() }

func (m *Phase1a) String() string   { return fmt.Sprintf("%v, ballot %d", m.ID, m.Ballot) }
func (m *Preempted) String() string { return fmt.Sprintf("%v, by ballot %d", m.ID, m.Ballot) }

func (m *Vote) String() string {
	if !m.Yes {
		return "no for " + m.ID.String()
	}
	return "yes for " + describe(m.ID, m.Steps)
}

func describe(id ID, steps []history.Step) string {
	texts := make([]string, len(steps))
	for i, step := range steps {
		switch {
		case step.F != history.Read:
			texts[i] = fmt.Sprintf("append %s to %s", step.Value, step.Key)
		case step.Found:
			texts[i] = fmt.Sprintf("read %s = %s", step.Key, step.Value)
		default:
			texts[i] = "read " + step.Key
		}
	}
	return fmt.Sprintf("%v: %s", id, strings.Join(texts, ", "))
}

// caption describes the messages that have no String method, most of which name shards.
func caption(v any, name sketch.Names) string {
	switch m := v.(type) {
	case *Begin:
		return "a new transaction"
	case *Phase1b:
		votes := make([]Vote, len(m.Accepted))
		for i, a := range m.Accepted {
			votes[i] = a.Vote
		}
		return describeBallot(m.ID, m.Ballot, votes, name)
	case *Phase2a:
		return describeBallot(m.ID, m.Ballot, m.Votes, name)
	case *Phase2b:
		return describeBallot(m.ID, m.Ballot, m.Votes, name)
	}
	return ""
}

func describeBallot(id ID, ballot uint64, votes []Vote, name sketch.Names) string {
	texts := make([]string, len(votes))
	for i, v := range votes {
		texts[i] = name(uint64(v.Shard)) + " votes no"
		if v.Yes {
			texts[i] = name(uint64(v.Shard)) + " votes yes"
		}
	}
	return fmt.Sprintf("%v, ballot %d: %s", id, ballot, sketch.And(texts))
}
