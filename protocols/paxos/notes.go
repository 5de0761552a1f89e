package paxos

import (
	"fmt"
	"slices"

	"seedbed.example/internal/plugin/record/sketch"
)

// The notes say in recorded runs what a server has decided. Each follows the server's name.

func (n *Node) noteRefusal(d *decree, b Ballot) {
	if n.heard {
		n.env.Log("refuses ballot %v for %s: it has promised ballot %v", b, d.name, d.promised)
	}
}

func (n *Node) notePromise(d *decree) {
	if n.heard {
		n.env.Log("promises ballot %v for %s%s", d.promised, d.name, unlessSynced(n.rules.SyncBeforePromise))
	}
}

// noteAcceptance is called when the acceptor has accepted a proposal. Promised is the ballot that it had promised before.
func (n *Node) noteAcceptance(d *decree, promised Ballot) {
	if !n.heard {
		return
	}
	promise := ""
	order := d.accepted.Ballot.compare(promised)
	switch {
	case order < 0:
		promise = fmt.Sprintf(", after it has promised ballot %v", promised)
	case order > 0 && d.promised == promised:
		promise = ", and leaves its promise as it is"
	case order > 0:
		promise = ", and raises its promise to that ballot"
	}
	n.env.Log("accepts %s = %q in ballot %v%s%s",
		d.name, d.accepted.Value, d.accepted.Ballot, promise, unlessSynced(n.rules.SyncBeforeAccepted))
}

func unlessSynced(synced bool) string {
	if synced {
		return ""
	}
	return ", without fsync"
}

// noteProposal says whose value a proposer has picked, and what the promises have reported.
func (n *Node) noteProposal(d *decree) {
	if !n.heard {
		return
	}
	var reports []string
	taken := false
	for _, p := range d.reported {
		report := fmt.Sprintf("%q from ballot %v", p.Value, p.Ballot)
		if !slices.Contains(reports, report) {
			reports = append(reports, report)
		}
		taken = taken || p.Value == d.value
	}
	switch {
	case len(reports) == 0:
		n.env.Log("proposes its own %s = %q in ballot %v: the promises report no value", d.name, d.value, d.ballot)
	case taken:
		n.env.Log("takes over %s = %q for ballot %v: the promises report %s", d.name, d.value, d.ballot, sketch.And(reports))
	default:
		n.env.Log("proposes its own %s = %q in ballot %v, while the promises report %s",
			d.name, d.value, d.ballot, sketch.And(reports))
	}
}
