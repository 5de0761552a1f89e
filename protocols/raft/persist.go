package raft

import (
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/replog"
	"seedbed.example/sim"
)

// An Entry is one entry of the log (§5.3), with the fields of [replog.Entry].
// The values of its Kind are private to this package.
type Entry = replog.Entry

// Kinds of entries.
const (
	noopEntry    uint8 = iota // a new leader's first entry (§8)
	commandEntry              // a client's command
	openEntry                 // opens a client session
	configEntry               // changes the configuration (§6); the Command is its encoding
	queryEntry                // a read that goes through the log
)

// The persistent state of figure 2 is in package replog's store: log[] as its
// entries, currentTerm and votedFor as its metadata.

// recordTerm adds the current term and vote to what the next persist writes.
func (n *Node) recordTerm() { n.log.SetMetadata(encodeTerm(n.currentTerm, n.votedFor)) }

func encodeTerm(term uint64, vote sim.NodeID) []byte {
	return encoding.AppendUvarint(nil, term, uint64(vote))
}

func decodeTerm(metadata []byte) (term uint64, vote sim.NodeID, err error) {
	r := encoding.Reader{Data: metadata}
	term, vote = r.Uvarint(), sim.NodeID(r.Uvarint())
	return term, vote, r.End()
}

// persist writes all changes of the persistent state to disk and syncs them. Only
// a planted mistake omits the sync.
func (n *Node) persist(sync bool) {
	if n.log.Pending() {
		n.write(sync)
	}
}

func (n *Node) write(sync bool) {
	err := n.log.Write()
	if err == nil && sync {
		n.env.Point(recordsWritten)
		err = n.log.Sync()
	}
	n.haltOn(err)
	n.syncedIndex = n.log.LastIndex()
	if sync {
		n.env.Point(recordsSynced)
	}
}

// haltOn stops the node if err is not nil: after a disk error it cannot know
// what is durable.
func (n *Node) haltOn(err error) {
	if err != nil {
		n.env.Halt(err)
	}
}
