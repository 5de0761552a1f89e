package ledger

import (
	"fmt"
	"slices"

	"seedbed.example/sim"
)

// An Op holds exactly one operation, so that it can be stored as JSON.
type Op struct {
	Open     *OpenAccount `json:",omitempty"`
	Transfer *Transfer    `json:",omitempty"`
	Balance  *Balance     `json:",omitempty"`
	Voters   *Reconfigure `json:",omitempty"`
}

// Reconfigure adds or removes one voter. It counts as soon as it is in a log.
type Reconfigure struct{ Voters []sim.NodeID }

// Wrap returns the Op for an operation, such as a [Transfer].
func Wrap(op any) (o Op) {
	switch v := op.(type) {
	case OpenAccount:
		o.Open = &v
	case Transfer:
		o.Transfer = &v
	case Balance:
		o.Balance = &v
	case Reconfigure:
		o.Voters = &v
	}
	return o
}

// Value is the inverse of [Wrap].
func (o Op) Value() any {
	switch {
	case o.Open != nil:
		return *o.Open
	case o.Transfer != nil:
		return *o.Transfer
	case o.Balance != nil:
		return *o.Balance
	case o.Voters != nil:
		return *o.Voters
	}
	return nil
}

func (o Op) String() string { return fmt.Sprintf("%T%v", o.Value(), o.Value())[len("ledger."):] }

// The messages have the names of the paper "Viewstamped Replication Revisited" by Liskov and Cowling.
type (
	Request struct {
		Client string
		Num    uint64
		Op     Op
	}
	Reply struct {
		View   uint64
		Client string
		Num    uint64
		Result Result
	}
	NotPrimary struct{ View uint64 }
	Prepare    struct {
		View, Op, Commit uint64
		Request          Request
	}
	PrepareOK       struct{ View, Op uint64 }
	Commit          struct{ View, Commit uint64 }
	StartViewChange struct{ View uint64 }
	DoViewChange    struct {
		View, LastNormal, Commit uint64
		Log                      Log
	}
	StartView struct {
		View, Commit uint64
		Log          Log
	}
	GetState struct{ View, After uint64 } // After is new in version 2
	NewState struct {
		View, Commit uint64
		Log          Log
	}
)

type requestID struct {
	Client string
	Num    uint64
}

// A Session has the last request of a client that was executed, and its result.
type Session struct {
	Num    uint64
	Result Result
}

// A Checkpoint is the state after operation Op. It is never changed.
type Checkpoint struct {
	Op      uint64
	Ledger  Ledger
	Clients map[string]Session
	Voters  []sim.NodeID
}

// A Log is a checkpoint and the operations after it, which are numbered from 1.
type Log struct {
	Checkpoint Checkpoint
	Entries    []Request
}

func (l Log) Last() uint64         { return l.Checkpoint.Op + uint64(len(l.Entries)) }
func (l Log) At(op uint64) Request { return l.Entries[op-l.Checkpoint.Op-1] }
func (l Log) clone() Log           { return Log{l.Checkpoint, slices.Clone(l.Entries)} }
