package paxos

import "seedbed.example/sim"

// prepare promises to accept no proposals of lower ballots, and reports the
// proposal that this acceptor has accepted (phase 1b).
func (n *Node) prepare(from sim.NodeID, m *Prepare) {
	d := n.decree(m.Decree)
	switch {
	case d.chosen:
		n.env.Send(from, d.news)
	case !n.rules.MayPromise(m.Ballot, d.promised):
		n.noteRefusal(d, m.Ballot)
		n.env.Send(from, &Nack{d.name, m.Ballot, d.promised})
	default:
		accepted := d.accepted
		if m.Ballot != d.promised {
			d.promised = m.Ballot
			if accepted.exists() {
				d.accepted.Ballot = n.rules.AcceptedBallot(accepted.Ballot, m.Ballot)
			}
			n.save(d)
		}
		n.notePromise(d)
		n.persist(n.rules.SyncBeforePromise)
		n.env.Send(from, n.promises.New(Promise{d.name, m.Ballot, accepted}))
	}
}

// accept accepts a proposal, unless this acceptor has promised a higher ballot
// (phase 2b).
func (n *Node) accept(from sim.NodeID, m *Accept) {
	d := n.decree(m.Decree)
	switch {
	case d.chosen:
		n.env.Send(from, d.news)
	case !n.rules.MayAccept(m.Ballot, d.promised):
		n.noteRefusal(d, m.Ballot)
		n.env.Send(from, &Nack{d.name, m.Ballot, d.promised})
	default:
		promised := d.promised
		if p := (Proposal{m.Ballot, m.Value}); p != d.accepted {
			d.promised, d.accepted = n.rules.PromiseAfterAccept(m.Ballot, d.promised), p
			n.save(d)
		}
		n.noteAcceptance(d, promised)
		n.persist(n.rules.SyncBeforeAccepted)
		n.observer.Accepted(n.id, d.name, m.Ballot, m.Value)
		n.env.Send(from, &Accepted{d.name, m.Ballot})
		n.scheduleCatchUp(d)
	}
}
