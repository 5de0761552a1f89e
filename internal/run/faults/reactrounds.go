package faults

import (
	"math/bits"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simnet"
	"seedbed.example/sim"
)

// In a protocol with rounds, such as PBFT or Tendermint, all nodes vote, and each counts the votes for itself. Its deep
// bugs need nodes that disagree on which rounds have had a quorum. Random losses hardly ever give that, and mostly stall
// the round. So the reaction "hide" treats each wave of votes as a whole, and takes at most one vote from each receiver.

// rounds is what the reaction "hide" knows about a run.
type rounds struct {
	waves    []wave        // the latest one of each type of message
	witness  sim.NodeID    // the last node whose vote was hidden from all others, so that it alone may have seen a quorum
	progress time.Duration // when a message was last sent that no periodic timer has caused
}

// A wave consists of messages of one type from different senders. It ends when one of these sends that type again.
type wave struct {
	kind    *int // see [source.inCluster]
	began   time.Duration
	senders uint64 // see bitOf

	// A wave has either blinded nodes or a hidden vote.
	blinded    uint64     // the nodes that miss the next message which is sent to them
	hiddenVote int        // all nodes miss the message of this sender, counted from 1
	hidden     sim.NodeID // that sender, when it is known
}

// isProposal reports whether the wave has at most one sender. Hiding that from all nodes would only waste the round.
func (w *wave) isProposal() bool { return bits.OnesCount64(w.senders) <= 1 }

// bitOf returns the bit of a node in a set. In a huge cluster, several share one.
func bitOf(node sim.NodeID) uint64 { return 1 << (node % 64) }

// anyNode draws a server, and returns its bit.
func (o *occasion) anyNode() uint64 { return bitOf(o.Nodes[o.dice.roll(len(o.Nodes))]) }

// waveOf returns the latest wave of the messages of a source.
func (r *rounds) waveOf(s *source) *wave {
	for i := range r.waves {
		if r.waves[i].kind == s.inCluster {
			return &r.waves[i]
		}
	}
	r.waves = append(r.waves, wave{kind: s.inCluster, began: -sim.MaxTime})
	return &r.waves[len(r.waves)-1]
}

// joinWave adds a sender to the wave of its message, or begins the next wave.
func (o *occasion) joinWave(p *engine.Operation) {
	if o.follow == nil {
		o.follow = o.rule.hideVote
	}
	if p.Periodic {
		return
	}
	w := o.rounds.waveOf(o.source)
	sender := bitOf(o.source.Node)
	longest := time.Duration(o.Lately)
	if w.isProposal() { // the next round has another proposer, and must not be taken for the same wave
		longest /= 8
	}
	if w.senders&sender != 0 || p.Now-w.began >= longest {
		*w = o.nextWave(w, p.Now)
	}
	w.senders |= sender
	if bits.OnesCount64(w.senders) == w.hiddenVote {
		w.hidden = o.source.Node
		o.rounds.witness = w.hidden
	}
}

// nextWave draws what is hidden of the wave that follows another one.
func (o *occasion) nextWave(previous *wave, now time.Duration) wave {
	next := wave{kind: previous.kind, began: now}
	percent := o.dice.roll(100)
	switch {
	case percent < 10: // nothing is hidden
	case percent < 45 && !previous.isProposal():
		// The last vote is often that of a node which has timed out. It is no part of the quorum.
		next.hiddenVote = 1 + o.dice.roll(max(len(o.Nodes)-1, 1))
	case o.rounds.witness != 0 && o.dice.roll(10) > 0:
		// The witness must not learn that what it has seen is out of date.
		next.blinded = bitOf(o.rounds.witness)
	default:
		next.blinded = o.anyNode()
	}

	// One vote decides only if the quorum is bare, so as many nodes miss a proposal as Byzantine protocols can spare.
	if next.blinded != 0 && previous.isProposal() {
		spare := min((len(o.Nodes)-1)/3, 32)
		for tries := 0; bits.OnesCount64(next.blinded) < spare && tries < 4*spare; tries++ {
			next.blinded |= o.anyNode()
		}
	}
	return next
}

// hideVote drops a message if its wave says so.
func (r *rule) hideVote(s *source, p *engine.Operation) {
	receiver := sim.NodeID(p.Peer)
	if s.op() != opkind.Message || p.Fate != (simnet.Fate{}) || !has(r.Nodes, s.Node) || !has(r.Nodes, receiver) {
		return
	}
	o := occasion{rule: r, source: s}

	// Gossip and retransmissions would reveal the votes. They get through only when the protocol is stuck.
	if p.Periodic {
		if p.Now-r.rounds.progress < time.Duration(r.Lately) {
			o.drop(p)
		}
		return
	}
	r.rounds.progress = p.Now

	w := r.rounds.waveOf(s)
	switch {
	case w.blinded&bitOf(receiver) != 0:
		w.blinded &^= bitOf(receiver)
		o.drop(p)
	case s.Node == w.hidden:
		o.drop(p)
	}
}
