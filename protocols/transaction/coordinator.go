package transaction

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/internal/batch"
	"seedbed.example/protocols/tally"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A Coordinator executes the transactions that clients send to it, by two-phase commit with its shards.
type Coordinator struct {
	options Options
	rules   *Rules
	env     sim.Env
	retry   *retry

	journal
	incarnation uint64
	clock       uint64 // logical: no earlier than that of any transaction that it has committed

	open   []*transaction              // those that have not ended, in the order of their arrival
	latest map[sim.NodeID]*transaction // of each client
	shown  *transaction                // in the picture of the cluster: the last one that has begun or was decided

	accepted map[ID]*acceptance // Paxos Commit: as an acceptor
	ballots  []*ballot          // Paxos Commit: as a leader

	newParticipants batch.Of[participant]
	newPrepares     batch.Of[Prepare]
}

// A transaction is open until it is aborted, or all participants have acknowledged that it is committed.
type transaction struct {
	id           ID
	request      *Execute   // nil after a restart of the coordinator
	client       sim.NodeID // address that waits for the outcome
	began        time.Duration
	participants []*participant
	answers      []history.Step
	time         uint64   // of the commit: the greatest of the votes
	outcome      *Outcome // nil while participants vote
}

// A participant is a shard in which a transaction reads or changes something.
type participant struct {
	shard sim.NodeID
	steps []int // indices in the transaction
	voted bool  // yes
	acked bool

	prepare *Prepare // nil until it is first sent

	acceptors tally.Set // Paxos Commit: those that have accepted its vote
}

// NewCoordinator returns a coordinator.
func NewCoordinator(o Options) *Coordinator {
	o = o.withDefaults()
	return &Coordinator{options: o, rules: o.Rules}
}

// Start implements [sim.Node]. The coordinator remembers the transactions that are committed, until all participants
// know. It has forgotten the others, which are thus aborted: presumed abort.
func (c *Coordinator) Start(env sim.Env) {
	narrate.Attach(env, c.sketch)
	narrate.CaptionWith(env, caption)
	c.env, c.retry, c.latest = env, newRetry(env, c.onTimer), make(map[sim.NodeID]*transaction)
	c.accepted = make(map[ID]*acceptance)
	c.recover()
	for _, t := range c.open {
		env.Log("recovers %v, which is committed", t.id)
		c.sendCommit(t)
	}
	c.await()
}

// Receive implements [sim.Node].
func (c *Coordinator) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Begin:
		c.env.Send(from, &Begun{Coordinator: c.env.ID(), Incarnation: c.incarnation, Time: c.clock})
	case *Execute:
		c.execute(from, m)
	case *Vote:
		c.vote(m)
	case *Ack:
		c.ack(from, m)
	case *Inquire:
		c.inquire(from, m)
	case *Phase1a:
		c.promise(from, m)
	case *Phase1b:
		c.propose(from, m)
	case *Phase2a:
		c.accept(m)
	case *Phase2b:
		c.learn(from, m)
	case *Preempted:
		c.preempted(m)
	}
	c.await()
}

// execute begins a transaction, unless the message is a repeated one. After a restart the coordinator doesn't know
// whether it is, so it executes only what was begun since.
func (c *Coordinator) execute(client sim.NodeID, m *Execute) {
	latest := c.latest[m.ID.Client]
	switch {
	case m.Incarnation != c.incarnation:
		c.env.Send(client, &Outcome{Result: Unknown})
	case latest == nil || latest.id.Number < m.ID.Number:
		t := &transaction{
			id: m.ID, request: m, client: client, began: c.env.Elapsed(),
			participants: c.participants(m.Steps), answers: slices.Clone(m.Steps),
		}
		c.latest[m.ID.Client], c.open = t, append(c.open, t)
		c.shown = t
		c.sendPrepare(t)
	case latest.id == m.ID:
		if latest.client = client; latest.outcome != nil {
			c.env.Send(client, latest.outcome)
		}
	}
}

// participants returns the shards of a transaction, in the order of its steps.
func (c *Coordinator) participants(steps []history.Step) []*participant {
	all := make([]*participant, 0, min(len(steps), len(c.options.Shards)))
	for i, step := range steps {
		shard := c.options.shardOf(step.Key)
		at := slices.IndexFunc(all, func(p *participant) bool { return p.shard == shard })
		if at < 0 {
			at, all = len(all), append(all, c.newParticipants.New(participant{shard: shard}))
		}
		all[at].steps = append(all[at].steps, i)
	}
	return all
}

// sendPrepare asks the participants that have not voted to do so.
func (c *Coordinator) sendPrepare(t *transaction) {
	for _, p := range t.participants {
		if p.voted {
			continue
		}
		if p.prepare == nil {
			p.prepare = c.newPrepares.New(t.prepare(p))
		}
		c.env.Send(p.shard, p.prepare)
	}
}

// prepare returns the request to a participant.
func (t *transaction) prepare(p *participant) Prepare {
	steps := make([]history.Step, len(p.steps))
	for i, step := range p.steps {
		steps[i] = t.request.Steps[step]
	}
	return Prepare{ID: t.id, Snapshot: t.request.Snapshot, Age: t.request.Age, Steps: steps, Participants: t.shards()}
}

// vote counts a vote. If all participants have voted yes, the transaction is committed.
func (c *Coordinator) vote(m *Vote) {
	c.clock = max(c.clock, m.Time)
	t := c.transaction(m.ID)
	switch {
	case t == nil && m.Yes:
		c.env.Send(m.Shard, &Abort{m.ID}) // it was aborted before the shard has voted
	case t == nil || t.outcome != nil:
	case !m.Yes:
		c.giveUp(t)
	default:
		for _, p := range t.participants {
			if p.shard == m.Shard && !p.voted {
				p.voted, t.time = true, max(t.time, m.Time)
				for i, step := range p.steps {
					t.answers[step] = m.Steps[i]
				}
			}
		}
		if !t.isMissingVotes() {
			c.commit(t)
		}
	}
}

// commit commits a transaction. In two-phase commit, the record in the log is the decision. In Paxos Commit, the acceptors
// have it.
func (c *Coordinator) commit(t *transaction) {
	c.shown = t
	c.noteCommit(t)
	t.outcome = &Outcome{Committed, t.answers}
	if t.isMissingVotes() { // another leader has learned them, but not what was read
		t.outcome = &Outcome{Result: Unknown}
	}
	if !c.options.Paxos {
		c.saveCommitted(t)
		c.env.Point(decisionLogged)
	}
	c.answer(t)
	c.sendCommit(t)
}

// answer sends the outcome to the client, if it is one of this coordinator.
func (c *Coordinator) answer(t *transaction) {
	if t.client != 0 {
		c.env.Send(t.client, t.outcome)
	}
}

// giveUp ends a transaction that a shard has refused, or that takes too long. In Paxos Commit only a ballot can decide that it is
// aborted, because others may have learned meanwhile that it is committed.
func (c *Coordinator) giveUp(t *transaction) {
	if c.options.Paxos {
		c.lead(t.id, t.shards())
	} else {
		c.abort(t)
	}
}

// sendCommit sends the decision to the participants that have not acknowledged it.
func (c *Coordinator) sendCommit(t *transaction) {
	commit := &Commit{t.id, t.time}
	for _, p := range t.participants {
		if !p.acked {
			c.env.Send(p.shard, commit)
		}
	}
}

// abort aborts a transaction. That needs no record and no acknowledgement: whoever asks later learns the same, because the
// coordinator doesn't know the transaction any more.
func (c *Coordinator) abort(t *transaction) {
	c.shown = t
	if c.heard {
		c.env.Log("decides to abort %v", t.id)
	}
	t.outcome = &Outcome{Result: Aborted}
	c.answer(t)
	abort := &Abort{t.id}
	for _, p := range t.participants {
		c.env.Send(p.shard, abort)
	}
	c.forget(t)
}

// ack forgets a committed transaction when all participants have it on their disks.
func (c *Coordinator) ack(from sim.NodeID, m *Ack) {
	t := c.transaction(m.ID)
	if t == nil || t.outcome == nil {
		return
	}
	acks := 0
	for _, p := range t.participants {
		if p.acked = p.acked || p.shard == from; p.acked {
			acks++
		}
	}
	if c.rules.MayForget(acks, len(t.participants)) {
		if !c.options.Paxos {
			c.saveEnded(t)
		}
		c.forget(t)
	}
}

// inquire answers a shard that is in doubt. A transaction that the coordinator doesn't know was aborted.
func (c *Coordinator) inquire(shard sim.NodeID, m *Inquire) {
	t := c.transaction(m.ID)
	c.env.Sometimes("a shard asked for the outcome of a committed transaction", t != nil && t.outcome != nil)
	switch {
	case t == nil && c.options.Paxos:
		c.lead(m.ID, m.Participants)
	case t == nil:
		c.env.Send(shard, &Abort{m.ID})
	case t.outcome != nil:
		c.env.Send(shard, &Commit{m.ID, t.time})
	}
}

// onTimer repeats what has not been answered, and aborts transactions that take too long.
func (c *Coordinator) onTimer() {
	for _, t := range slices.Clone(c.open) {
		switch {
		case t.outcome != nil:
			c.sendCommit(t)
		case c.ballot(t.id) != nil:
		case c.env.Elapsed()-t.began >= c.options.Timeout:
			c.giveUp(t)
		default:
			c.sendPrepare(t)
		}
	}
	c.continueBallots()
	c.await()
}

// await sets the timer if there are open transactions.
func (c *Coordinator) await() {
	if !c.Idle() {
		c.retry.after(c.options.Retry)
	}
}

// transaction returns an open transaction, or nil.
func (c *Coordinator) transaction(id ID) *transaction {
	if i := slices.IndexFunc(c.open, func(t *transaction) bool { return t.id == id }); i >= 0 {
		return c.open[i]
	}
	return nil
}

func (c *Coordinator) forget(t *transaction) {
	i := slices.Index(c.open, t)
	c.open = slices.Delete(c.open, i, i+1)
}

// newTransaction returns a transaction that was begun by another coordinator, or before a crash.
func newTransaction(id ID, shards []sim.NodeID) *transaction {
	t := &transaction{id: id}
	for _, shard := range shards {
		t.participants = append(t.participants, &participant{shard: shard})
	}
	return t
}

func (t *transaction) isMissingVotes() bool {
	return slices.ContainsFunc(t.participants, func(p *participant) bool { return !p.voted })
}

func (t *transaction) shards() []sim.NodeID {
	all := make([]sim.NodeID, len(t.participants))
	for i, p := range t.participants {
		all[i] = p.shard
	}
	return all
}

// Idle reports whether no transaction is open.
func (c *Coordinator) Idle() bool { return len(c.open) == 0 && len(c.ballots) == 0 }

// Status returns a one-line summary of the coordinator's state: the open transactions.
func (c *Coordinator) Status() string {
	if c.Idle() {
		return "no open transactions"
	}
	var all []string
	for _, b := range c.ballots {
		all = append(all, fmt.Sprintf("ballot %d for %v", b.number, b.id))
	}
	for _, t := range c.open {
		state := "is being prepared"
		if t.outcome != nil {
			state = "is committed, but not acknowledged by all"
		}
		all = append(all, fmt.Sprintf("%v %s", t.id, state))
	}
	return strings.Join(all, ", ")
}
