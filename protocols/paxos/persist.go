package paxos

import (
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

// logName is the write-ahead log. Each record has the durable state of one
// decree; the last record of a decree is the valid one.
const logName = "wal"

// save appends the durable state of a decree to the log's buffer.
func (n *Node) save(d *decree) {
	n.record = d.encode(n.record[:0], d.name)
	n.log.Append(n.record)
}

// persist writes the buffer to the log, and syncs it. Only a planted mistake
// leaves out the sync. A disk error stops the node.
func (n *Node) persist(sync bool) {
	if !n.log.Pending() {
		return
	}
	n.log.Write()
	if sync {
		n.env.Point(recordsWritten)
		n.log.Sync()
		n.env.Point(recordsSynced)
	}
}

// recover reads the log. The chosen values are not in it; a server that has
// accepted a proposal asks the others.
func (n *Node) recover() {
	var found []*decree
	n.log = stable.Open(n.env, logName, func(record []byte) error {
		name, state, err := decode(record)
		if err != nil {
			return err
		}
		if n.decrees[name] == nil {
			found = append(found, n.decree(name))
		}
		n.decrees[name].durable = state
		return nil
	})
	for _, d := range found {
		if n.heard {
			n.env.Log("%s: recovers: last round %d, promised %v, %v", d.name, d.round, d.promised, d.accepted)
		}
		d.round = n.rules.RoundAfterRestart(d.round)
		if d.accepted.exists() {
			n.scheduleCatchUp(d)
		}
	}
}

func (s *durable) encode(b []byte, name string) []byte {
	b = encoding.AppendText(b, name)
	b = encoding.AppendUvarint(b, s.round, s.promised.Round, uint64(s.promised.Proposer), s.accepted.Ballot.Round, uint64(s.accepted.Ballot.Proposer))
	return encoding.AppendText(b, s.accepted.Value)
}

func decode(record []byte) (name string, s durable, err error) {
	r := encoding.Reader{Data: record}
	ballot := func() Ballot { return Ballot{r.Uvarint(), sim.NodeID(r.Uvarint())} }
	name = r.Text()
	s = durable{round: r.Uvarint(), promised: ballot(), accepted: Proposal{ballot(), r.Text()}}
	return name, s, r.End()
}
