package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// The reaction "pivot" tests quorum intersection. It lets only a bare quorum of the servers talk, and holds back the messages
// of the others, the outsiders. Again and again, often in the middle of an election or a commit, it switches to another bare
// quorum. The two quorums have one server in common, the pivot. The reaction "topple" also restarts a server at some switches.
//
// A quorum protocol is safe because any two quorums intersect, so that some server carries each promise and each commit from
// one to the next. In a healthy cluster all servers hear of everything, and if one of them forgets something or decides
// wrongly, the others cover for it within milliseconds. Here all that the new quorum learns about the old one comes from the
// pivot, so a single wrong step of the pivot shows.
//
// For example, with the servers A, B and C:
//
//  1. The quorum is {A, B}. A is elected, and commits a write with the acknowledgement of B. C hears nothing and times out,
//     but its requests for votes are held back.
//  2. When A answers the client, the quorum switches to {B, C}, with B as the pivot. The old requests of C reach B at once, so
//     an election begins without any timeout, while A still believes that it leads.
//  3. If B votes for C although C lacks the write, or if B has restarted and had not synced the write, C is elected and the
//     write is lost. If A answers a read without asking a quorum, a client may see a stale value.
//
// The reaction knows no protocol. It takes the type of a message, together with the type of what has caused it, for a step of
// the protocol. The time with one quorum is a period. A period is likely to end at a step that it has not had yet, since
// that is progress, and it also ends when no new step has come for a while.
//
// This file decides when a period ends. The others have the rest:
//
//   - pivotquorum.go chooses the servers that take part, and the next quorum.
//   - pivotlinks.go holds back messages, and releases them.
//   - pivotclients.go wakes the clients when they could observe an anomaly.
//   - pivotodds.go has the probabilities of all these decisions.
//   - pivotstyle.go draws the plans that have this reaction.

// A pivoting is the state of the reaction "pivot" in one run. Its slices by server have the index 0 too, which is unused.
type pivoting struct {
	*rule
	odds pivotOdds
	dice dice // all decisions roll these, so their order is a part of what a seed means

	members pivotMembers
	links   pivotLinks
	clients pivotClients

	period
	number     int    // of the period, from 1; 0 until the members are known
	outside    []bool // by server: it is a member, but not in the quorum
	wasOutside []bool // the same in the previous period

	// These describe the running handler, which [engine.Operation.Step] identifies.
	handler     uint64
	fanout      int    // how many messages it has sent to servers so far
	isNewStep   bool   // its step is the first of that sort in the period
	lateHandler uint64 // the handler that has ended the previous period, if its messages still belong to that period; or 0
}

// A period is a time with one quorum.
type period struct {
	steps       []protocolStep // that it has had
	lastNewStep time.Duration  // when the last of them came, or else when the period began

	served          bool // the quorum has completed an operation of a client
	awaitsOperation bool // no step ends the period before it has served; it is false from then on
	shielded        bool // the requests of clients to outsiders are held back

	turnedAway []sim.NodeID  // the clients whose requests were held back
	probes     []sim.NodeID  // the clients that were woken to look for stale data, and may reach the outsiders
	probesEnd  time.Duration // by then the outsiders have answered the probes
}

// A protocolStep is a sort of handler, whichever server runs it. In Raft, one is an AppendEntries that is caused by a vote.
type protocolStep struct {
	sends, cause string // types of message; the cause may also be a timer or a start
	toClient     bool
}

// beginPivots lets the rule follow the run from its first occasion on.
func (o *occasion) beginPivots(p *engine.Operation) {
	if o.follow != nil {
		return
	}
	size := len(o.in.nodes) + 1
	s := &pivoting{
		rule: o.rule, dice: o.dice, members: newPivotMembers(size, p.Now), links: newPivotLinks(size),
		outside: make([]bool, size), wasOutside: make([]bool, size),
	}
	// The odds depend only on the plan, so that it strikes in the same way with other seeds.
	s.odds = drawPivotOdds(&dice{seed: choice.Seed(o.Pick)}, o.Then == ThenTopple)
	s.members.pick = s.dice.roll(1 << 16)
	o.follow = s.observe
}

func (s *pivoting) isClient(id sim.NodeID) bool { return int(id) >= len(s.outside) }

// observe is called before each operation of a server. It follows the steps of the protocol, and holds back the messages
// from and to outsiders.
func (s *pivoting) observe(src *source, p *engine.Operation) {
	if src.op() == opkind.Incoming {
		s.observeRequest(src, p)
	}
	if src.op() != opkind.Message {
		return
	}
	sender, receiver := src.Node, sim.NodeID(p.Peer)
	if s.members.servers == nil {
		s.findMembers(sender, p)
		if s.members.servers == nil {
			return
		}
		s.switchQuorum(p, quorumSwitch{})
	}

	isFirstMessage := p.Step != s.handler
	if isFirstMessage {
		s.fanout = 0
	}
	if s.isClient(receiver) {
		s.observeStep(src, p) // an answer to a client is a step even if the handler has sent something else before
		return
	}
	s.fanout++

	// A new sort of broadcast that another server has caused mostly means that its sender has won an election.
	if s.fanout == 2 && s.isNewStep && s.fromServer(p) {
		s.releaseToNewLeader(sender, p.Now)
	}
	if isFirstMessage {
		s.observeStep(src, p)
	}

	outside := s.outside
	if p.Step == s.lateHandler {
		outside = s.wasOutside
	}
	hasOtherFault := p.Fate != (simnet.Fate{})
	if !hasOtherFault && (outside[sender] || outside[receiver]) {
		s.keepBack(src, p)
	}
}

// observeStep decides at a step of the protocol whether the period ends.
func (s *pivoting) observeStep(src *source, p *engine.Operation) {
	server := src.Node
	isFirstMessage := p.Step != s.handler
	s.handler, s.isNewStep = p.Step, false
	if p.Step == s.lateHandler { // it has ended a period already
		return
	}
	s.fitLengths()
	s.retryTurnedAway(p.Now)

	// An answer in the handler of the client's own request is mostly a refusal. A later one completes an operation.
	isMember := has(s.members.servers, server)
	toClient := s.isClient(sim.NodeID(p.Peer))
	completes := toClient && (p.Cause == "timer" || s.fromServer(p)) && isMember
	if completes {
		s.sendProbes(server, p)
	}

	// Refusals and the steps of servers outside the quorum are no progress. They only show that time passes.
	if s.outside[server] || !isMember || toClient && !completes {
		if p.Now-s.lastNewStep > s.patience() {
			s.switchQuorum(p, quorumSwitch{})
		}
		return
	}

	// What a server has just concluded from old messages may be wrong, so the next quorum is made to depend on it.
	if isFirstMessage && s.reactsToOldMessages(server, p.Now) && s.mayEnd(p.Now) && s.chance(s.odds.switchAfterOldMessages) {
		s.switchQuorum(p, quorumSwitch{trigger: server, pivot: server, afterHandler: true})
		return
	}

	step := protocolStep{src.In, p.CauseKind, toClient}
	if slices.Contains(s.steps, step) {
		s.observeRepeatedStep(server, p)
		return
	}
	s.steps = append(s.steps, step)
	s.lastNewStep, s.isNewStep = p.Now, true
	if completes {
		s.served, s.awaitsOperation = true, false
	}
	s.observeNewStep(server, p)
}

// observeRepeatedStep ends a period whose quorum has only repeated itself for a while, as with heartbeats.
func (s *pivoting) observeRepeatedStep(server sim.NodeID, p *engine.Operation) {
	patience := s.patience()
	if s.served { // the quorum works, so there is no election to wait for
		patience /= 20
	}
	if p.Now-s.lastNewStep > patience && p.Now > s.probesEnd {
		s.switchQuorum(p, quorumSwitch{trigger: server})
	}
}

// observeNewStep may disturb the progress of the quorum, with a switch or with old messages.
func (s *pivoting) observeNewStep(server sim.NodeID, p *engine.Operation) {
	switch {
	case s.mayEnd(p.Now) && s.chance(s.odds.switchAtNewStep):
		next := quorumSwitch{trigger: server}
		if s.chance(triggerBecomesPivot) {
			next.pivot = server
		}
		next.afterHandler = s.chance(evenOdds)
		s.switchQuorum(p, next)
	case !s.awaitsOperation && s.chance(s.odds.releaseAtNewStep):
		s.releaseOld(server, p)
	}
}

// mayEnd reports whether the period may end now, although its quorum makes progress.
func (s *pivoting) mayEnd(now time.Duration) bool { return !s.awaitsOperation && now > s.probesEnd }

// patience returns for how long a period goes on without a new step. That is two timeouts of the servers, within which a
// quorum without a leader begins an election.
func (s *pivoting) patience() time.Duration { return 2 * time.Duration(s.Lately) }
