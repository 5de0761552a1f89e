package quorum

import (
	"slices"
	"time"

	"seedbed.example/protocols/tally"
	"seedbed.example/sim"
)

// A phase is a query or a propagation that a replica carries out for a client:
// the paper's procedure communicate, which sends a request to all and waits for
// a quorum.
type phase struct {
	PhaseID
	client   sim.NodeID
	request  sim.Message // to all replicas
	quorum   int
	deadline time.Duration // when the phase is removed
	answered tally.Set
	done     bool // the client has its answer
	key      string
	latest   Version // of a query: the latest version found; otherwise the one to propagate

	// Of a query.
	held    bool // a write quorum has the latest version
	answers answers
}

type answers []answer

// An answer is the timestamp that a replica has for the key of a query.
type answer struct {
	by        sim.NodeID
	timestamp Timestamp
}

// query begins a query phase.
func (r *Replica) query(client sim.NodeID, m *Query) {
	id := r.nextPhase()
	if r.options.Invariants != nil {
		r.options.Invariants.onQueryBegan(r.env.ID(), id, m.Key)
	}
	r.begin(&phase{PhaseID: id, client: client, request: &Get{id, m.Key}, quorum: r.options.R, key: m.Key})
}

// propagate begins a propagation phase.
func (r *Replica) propagate(client sim.NodeID, m *Propagate) {
	id := r.nextPhase()
	r.begin(&phase{PhaseID: id, client: client, request: &Put{id, m.Key, m.Version}, quorum: r.options.W, key: m.Key, latest: m.Version})
}

func (r *Replica) nextPhase() PhaseID {
	r.started++
	return PhaseID{r.incarnation, r.started}
}

// begin sends the request to all replicas, including this one. It does not
// retry: if too many messages are lost, the client asks for another phase.
func (r *Replica) begin(p *phase) {
	now := r.env.Elapsed()
	p.deadline = now + r.options.PhaseTimeout
	r.phases = append(slices.DeleteFunc(r.phases, func(p *phase) bool { return r.finished(p, now) }), p)
	replicas := r.options.Replicas
	if r.env.Buggify(bareQuorum) { // different ones in each phase
		first := int(p.Number % uint64(len(replicas)))
		replicas = slices.Concat(replicas[first:], replicas[:first])[:p.quorum]
	}
	for _, id := range replicas {
		r.env.Send(id, p.request)
	}
}

// finished reports whether a phase can be removed. A phase whose quorum is
// complete stays for a while, to find and repair outdated replicas.
func (r *Replica) finished(p *phase, now time.Duration) bool {
	return now >= p.deadline || p.answered.Len() == len(r.options.Replicas)
}

// countAnswer counts the answer of a replica and returns its phase. It returns
// nil for a repeated answer, and if the phase was removed.
func (r *Replica) countAnswer(from sim.NodeID, id PhaseID) *phase {
	i := slices.IndexFunc(r.phases, func(p *phase) bool { return p.PhaseID == id })
	if i < 0 || !r.phases[i].answered.Add(from) {
		return nil
	}
	return r.phases[i]
}

// getReply handles an answer to a query, which ends when a read quorum has
// answered.
func (r *Replica) getReply(from sim.NodeID, m *GetReply) {
	p := r.countAnswer(from, m.Phase)
	if p == nil {
		return
	}
	p.answers = append(p.answers, answer{from, m.Version.Timestamp})
	if !p.done && r.rules.Newer(m.Version.Timestamp, p.latest.Timestamp) {
		p.latest = m.Version
	}
	if !p.done && p.answered.Len() == p.quorum {
		r.endQuery(p)
	}
	if p.done && p.held {
		r.repair(p)
	}
}

// endQuery sends the latest version to the client. If the key was never written,
// there is nothing to write back.
func (r *Replica) endQuery(p *phase) {
	p.done = true
	holders := 0
	for _, a := range p.answers {
		if a.timestamp == p.latest.Timestamp {
			holders++
		}
	}
	p.held = !p.latest.written() || r.rules.HeldByQuorum(holders, p.answered.Len(), r.options.W)
	r.noteFound(p)
	if r.options.R > 1 {
		r.env.Sometimes("the replicas of a read quorum had different versions", holders < p.answered.Len())
	}
	r.env.Point(queryEnds)
	if r.options.Invariants != nil {
		r.options.Invariants.onQueryEnded(r.env.ID(), p.PhaseID, p.key, p.latest.Timestamp)
	}
	r.env.Send(p.client, &Found{p.latest, p.held})
}

// repair sends the latest version to replicas that answered with an older one
// (read repair). It is called only if a write quorum has that version;
// otherwise the reader propagates it to all.
func (r *Replica) repair(p *phase) {
	for _, a := range p.answers {
		if !r.rules.Newer(p.latest.Timestamp, a.timestamp) || r.env.Buggify(noRepair) {
			continue
		}
		r.env.Sometimes("a replica was repaired", true)
		r.noteRepair(p, a.by)
		r.env.Send(a.by, &Put{Key: p.key, Version: p.latest})
	}
	p.answers = p.answers[:0]
}

// putReply counts an acknowledgement. The phase ends when a write quorum has the
// version.
func (r *Replica) putReply(from sim.NodeID, m *PutReply) {
	p := r.countAnswer(from, m.Phase)
	if p == nil || p.done || p.answered.Len() < p.quorum {
		return
	}
	p.done = true
	r.notePropagated(p)
	r.env.Point(propagationEnds)
	if r.options.Invariants != nil {
		r.options.Invariants.onPropagated(p.key, p.latest.Timestamp)
	}
	r.env.Send(p.client, &Propagated{p.latest.Timestamp})
}
