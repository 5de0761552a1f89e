package paxos

import (
	"time"

	"seedbed.example/sim"
)

// begin begins a ballot higher than all that this server has seen (phase 1a).
// The round is durable before any server receives it, so that no ballot is used
// twice.
func (n *Node) begin(d *decree) {
	d.round = max(d.round, d.highestRound) + 1
	n.save(d)
	n.persist(true)
	d.ballot = Ballot{d.round, n.id}
	d.reported = d.reported[:0]
	if n.heard {
		n.env.Log("begins ballot %v for %s", d.ballot, d.name)
	}
	n.startPhase(d, preparing, &Prepare{d.name, d.ballot})
}

// startPhase starts a phase of the ballot. It ends when a majority has answered
// the request.
func (n *Node) startPhase(d *decree, p phase, request sim.Message) {
	d.phase, d.request = p, request
	d.answers.Reset()
	if d.retries == nil {
		d.retries = n.backoff("retry " + d.name)
	}
	d.retries.Reset()
	n.ask(d)
}

// ask sends the phase's request to all servers that have not answered it,
// including this one, and schedules a retry.
func (n *Node) ask(d *decree) {
	servers := n.options.Servers
	first, count := 0, len(servers)
	if n.env.Buggify(bareMajority) {
		first, count = int(n.env.Rand("majority").N(uint64(count))), n.rules.Majority(count)
	}
	for i := range count {
		if id := servers[(first+i)%len(servers)]; !d.answers.Has(id) {
			n.env.Send(id, d.request)
		}
	}
	d.timer.Reset(d.retries.Next())
}

// answered counts an answer to the request of a phase, and reports whether it
// completes a majority.
func (n *Node) answered(d *decree, p phase, b Ballot, from sim.NodeID) bool {
	return d.phase == p && d.ballot == b && d.answers.Add(from) && d.answers.Len() == n.rules.Majority(len(n.options.Servers))
}

// promise handles a Promise. When a majority has promised, the proposer chooses
// the value and asks the acceptors to accept it (phase 2a).
func (n *Node) promise(from sim.NodeID, m *Promise) {
	d := n.decree(m.Decree)
	if m.Accepted.exists() && d.phase == preparing && d.ballot == m.Ballot && !d.answers.Has(from) {
		d.reported = append(d.reported, m.Accepted)
	}
	if !n.answered(d, preparing, m.Ballot, from) {
		return
	}
	if len(d.reported) == 0 && d.own == nil {
		n.answerNone(d)
		return
	}
	d.value = n.rules.Value(d.own, d.reported)
	n.env.Sometimes("a proposer proposed a value that was already accepted", len(d.reported) > 0)
	n.env.Sometimes("promises reported different values", differ(d.reported))
	n.noteProposal(d)
	n.env.Point(valuePicked)
	n.observer.Proposed(n.id, d.name, d.ballot, d.value)
	n.startPhase(d, accepting, &Accept{d.name, d.ballot, d.value})
}

// differ reports whether the proposals have more than one value.
func differ(reported []Proposal) bool {
	for _, p := range reported {
		if p.Value != reported[0].Value {
			return true
		}
	}
	return false
}

// answerNone ends a ballot that found no accepted proposal and has no value of
// its own. It answers the reads that came before the ballot, and begins another
// one for the rest.
func (n *Node) answerNone(d *decree) {
	n.env.Log("finds that no value of %s was chosen before ballot %v", d.name, d.ballot)
	var later []client
	for _, c := range d.clients {
		if n.rules.MayAnswerNone(d.ballot.Round, c.lastRound) {
			n.env.Send(c.address, &Reply{})
		} else {
			later = append(later, c)
		}
	}
	n.env.Sometimes("a read arrived during a ballot that found no proposal", len(later) > 0)
	d.clients, d.phase = later, idle
	d.timer.Stop()
	if len(later) > 0 {
		n.begin(d)
	}
}

// accepted handles an Accepted. When a majority has accepted the proposal, its
// value is chosen. The proposer is the distinguished learner of its own ballots
// (§2.3).
func (n *Node) accepted(from sim.NodeID, m *Accepted) {
	d := n.decree(m.Decree)
	if !n.answered(d, accepting, m.Ballot, from) {
		return
	}
	if n.heard {
		n.env.Log("learns that %s = %q is chosen in ballot %v", d.name, d.value, d.ballot)
	}
	n.env.Point(valueChosen)
	n.learn(d, d.value)
	n.announce(d)
}

// nack abandons a ballot because an acceptor has promised a higher one. The
// proposer waits before its next ballot, so that the other one can finish:
// otherwise two proposers could preempt each other forever (§2.4).
func (n *Node) nack(m *Nack) {
	d := n.decree(m.Decree)
	if d.ballot != m.Ballot || d.phase != preparing && d.phase != accepting {
		return
	}
	n.env.Sometimes("a proposer was preempted between its phases", d.phase == accepting)
	d.phase, d.highestRound = waiting, max(d.highestRound, m.Promised.Round)
	if n.heard {
		n.env.Log("abandons ballot %v for %s, because ballot %v is promised", d.ballot, d.name, m.Promised)
	}
	d.timer.Reset(n.duelDelay(d))
}

// duelDelay returns how long a preempted proposer waits. The delay depends on
// the server's number, because in a simulation without randomness two proposers
// would otherwise always begin at the same time.
func (n *Node) duelDelay(d *decree) time.Duration {
	if n.env.Buggify(noBackoff) {
		return time.Microsecond
	}
	if d.duels == nil {
		d.duels = n.backoff("duel " + d.name)
	}
	return d.duels.Next() + time.Duration(n.id-1)*n.options.Retry/4
}
