// Package hotstuff is chained HotStuff with a commit rule of two blocks, as in Jolteon and Fast-HotStuff, without
// signatures. Its timeouts are those of one data center.
//
// The leader of a round proposes a block, and the votes go to the leader of the next round. A round ends with a
// certificate, which stands for a quorum of votes or for a quorum of timeouts.
package hotstuff

import (
	"fmt"
	"maps"
	"time"

	"seedbed.example/sim"
)

// Flaws has a switch for each flaw.
type Flaws struct {
	GapCommit    bool // a certified child commits its parent, even if rounds lie between them (Bano et al. 2021)
	RestartRound bool // a restart ignores the certificate of timeouts (radixdlt/babylon-node#243)
}

const (
	blockInterval = 10 * time.Millisecond // how long a leader collects transactions
	roundTimeout  = 20 * time.Millisecond
	maxBackoff    = 8
	fetchInterval = 30 * time.Millisecond
	fetchLimit    = 32
	pruneInterval = 400 * time.Millisecond
)

// A Hash identifies a block.
type Hash uint32

func (h Hash) String() string { return fmt.Sprintf("%08x", uint32(h)) }

// A BlockInfo names a block and its place. The zero value is the genesis block.
type BlockInfo struct {
	ID            Hash
	Round, Height int
}

// A QuorumCert says that a quorum has voted for a block.
type QuorumCert struct{ Block, Parent BlockInfo }

// A TimeoutCert says that a quorum has given up a round, and names the highest round that was certified to any of them.
type TimeoutCert struct{ Round, HighQCRound int }

// A Block extends the one that QC certifies.
type Block struct {
	BlockInfo
	QC *QuorumCert
}

// SyncInfo has the highest certificates that a validator knows.
type SyncInfo struct {
	HighQC *QuorumCert
	HighTC *TimeoutCert
}

// An Envelope carries every message, together with the certificates that lead to the sender's round.
type Envelope struct {
	Sync    SyncInfo
	Payload any
}

// These are the payloads.
type (
	Proposal      struct{ Block *Block }
	Vote          struct{ Block, Parent BlockInfo }
	Timeout       struct{ Round int }
	BlockRequest  struct{ ID Hash }
	BlockResponse struct{ Blocks []*Block }
)

// State is what survives a crash.
type State struct {
	SyncInfo
	LastVoted    int // the last round with a vote or a timeout
	LastProposed int
	Blocks       map[Hash]*Block
	Decided      BlockInfo // the chain must grow to this block
	Chain        []Hash
}

// NewState returns the state at the genesis block.
func NewState() *State {
	return &State{SyncInfo: SyncInfo{&QuorumCert{}, &TimeoutCert{}}, Blocks: map[Hash]*Block{}}
}

// A Validator takes part in the rounds, and reports the blocks that it commits.
type Validator struct {
	*State
	Peers    []sim.NodeID
	Flaws    Flaws
	OnCommit func(*Block)

	env                      sim.Env
	round                    int
	roundTimer, proposeTimer sim.Timer
	votes                    map[BlockInfo]map[sim.NodeID]bool
	timeouts                 map[sim.NodeID]int // for this round, with the round of each sender's HighQC
	missing                  Hash               // a block that the chain needs next, or 0
	asked                    int                // counts requests for blocks, which go to the peers in turn
}

func (v *Validator) quorum() int                 { return len(v.Peers)*2/3 + 1 }
func (v *Validator) leader(round int) sim.NodeID { return v.Peers[round%len(v.Peers)] }

// Start resumes the round that follows the stored certificates.
func (v *Validator) Start(env sim.Env) {
	v.env = env
	v.roundTimer = env.NewTimer(v.onTimeout)
	v.proposeTimer = env.NewTimer(v.propose)
	v.votes = map[BlockInfo]map[sim.NodeID]bool{}
	v.timeouts = map[sim.NodeID]int{}
	if v.Flaws.RestartRound {
		// FLAW: this can be a round before LastVoted, in which the validator may neither vote nor time out.
		v.enter(v.HighQC.Block.Round + 1)
	} else {
		v.enter(max(v.HighQC.Block.Round, v.HighTC.Round) + 1) // FIX
	}
	v.commit()
	env.After(fetchInterval, v.fetch)
	env.After(pruneInterval, v.prune)
}

func (v *Validator) send(to sim.NodeID, payload any) {
	v.env.Send(to, &Envelope{v.SyncInfo, payload})
}

// broadcast sends a payload to the others, and then handles it here.
func (v *Validator) broadcast(payload any) {
	envelope := &Envelope{v.SyncInfo, payload}
	for _, id := range v.Peers {
		if id != v.env.ID() {
			v.env.Send(id, envelope)
		}
	}
	v.Receive(v.env.ID(), envelope)
}

// Receive catches up with the sender's certificates, and then handles the payload.
func (v *Validator) Receive(from sim.NodeID, message sim.Message) {
	envelope := message.(*Envelope)
	v.addQC(envelope.Sync.HighQC)
	v.addTC(envelope.Sync.HighTC)
	switch m := envelope.Payload.(type) {
	case *Proposal:
		v.onProposal(m.Block, envelope.Sync.HighTC)
	case *Vote:
		v.onVote(from, m)
	case *Timeout:
		v.onPeerTimeout(from, m.Round, envelope.Sync.HighQC)
	case *BlockRequest:
		v.onBlockRequest(from, m.ID)
	case *BlockResponse:
		for _, block := range m.Blocks {
			v.Blocks[block.ID] = block
		}
		v.commit()
	}
}

// enter begins a round, unless the validator has got that far.
func (v *Validator) enter(round int) {
	if round <= v.round {
		return
	}
	v.round = round
	clear(v.timeouts)
	v.resetRoundTimer()
	if v.leader(round) == v.env.ID() {
		v.proposeTimer.Reset(blockInterval)
	} else {
		v.proposeTimer.Stop()
	}
}

// resetRoundTimer waits longer for each round that has failed since the last certified one.
func (v *Validator) resetRoundTimer() {
	backoff := min(v.round-v.HighQC.Block.Round, maxBackoff)
	v.roundTimer.Reset(time.Duration(backoff) * roundTimeout)
}

func (v *Validator) propose() {
	if v.round <= v.LastProposed {
		return
	}
	v.LastProposed = v.round
	id := Hash(1 + v.env.Rand("block").N(1<<32-1))
	info := BlockInfo{ID: id, Round: v.round, Height: v.HighQC.Block.Height + 1}
	v.broadcast(&Proposal{&Block{info, v.HighQC}})
}

// onProposal votes for a block that extends the last round, or else everything that those who gave it up had seen certified.
func (v *Validator) onProposal(block *Block, tc *TimeoutCert) {
	v.Blocks[block.ID] = block
	if block.Round != v.round || block.Round <= v.LastVoted {
		return
	}
	parent := block.QC.Block
	direct := parent.Round+1 == block.Round
	justified := tc.Round+1 == block.Round && parent.Round >= tc.HighQCRound
	if direct || justified {
		v.LastVoted = block.Round
		v.send(v.leader(block.Round+1), &Vote{block.BlockInfo, parent})
	}
}

func (v *Validator) onVote(from sim.NodeID, vote *Vote) {
	if vote.Block.Round < v.round {
		return
	}
	if v.votes[vote.Block] == nil {
		v.votes[vote.Block] = map[sim.NodeID]bool{}
	}
	v.votes[vote.Block][from] = true
	if len(v.votes[vote.Block]) >= v.quorum() {
		v.addQC(&QuorumCert{vote.Block, vote.Parent})
	}
}

// onTimeout gives up the round, and says so again until it ends.
func (v *Validator) onTimeout() {
	v.resetRoundTimer()
	if v.round < v.LastVoted {
		return // the rules of safety sign nothing for an earlier round
	}
	v.LastVoted = v.round
	v.broadcast(&Timeout{v.round})
}

func (v *Validator) onPeerTimeout(from sim.NodeID, round int, highQC *QuorumCert) {
	if round != v.round {
		return
	}
	v.timeouts[from] = highQC.Block.Round
	if len(v.timeouts) < v.quorum() {
		return
	}
	tc := &TimeoutCert{Round: round}
	for _, id := range v.Peers {
		tc.HighQCRound = max(tc.HighQCRound, v.timeouts[id])
	}
	v.addTC(tc)
}

func (v *Validator) addTC(tc *TimeoutCert) {
	if tc.Round > v.HighTC.Round {
		v.HighTC = tc
		v.enter(tc.Round + 1)
	}
}

func (v *Validator) addQC(qc *QuorumCert) {
	if qc.Block.Round > v.HighQC.Block.Round {
		v.HighQC = qc
		v.enter(qc.Block.Round + 1)
	}
	if qc.Parent.Height > v.Decided.Height && v.decides(qc) {
		v.Decided = qc.Parent
		v.commit()
	}
}

// decides reports whether a certificate makes the parent of its block final.
func (v *Validator) decides(qc *QuorumCert) bool {
	if v.Flaws.GapCommit {
		return true // FLAW: a round in between may have certified a rival, which a later leader prefers to the parent
	}
	return qc.Block.Round == qc.Parent.Round+1 // FIX
}

// commit extends the chain to the decided block, if all blocks on the way are here.
func (v *Validator) commit() {
	var path []*Block
	for next := v.Decided; next.Height > len(v.Chain); {
		block := v.Blocks[next.ID]
		if block == nil {
			v.missing = next.ID
			return
		}
		path = append(path, block)
		next = block.QC.Block
	}
	v.missing = 0
	for i := len(path) - 1; i >= 0; i-- {
		v.Chain = append(v.Chain, path[i].ID)
		v.OnCommit(path[i])
	}
}

// fetch asks the next peer for the block that is missing.
func (v *Validator) fetch() {
	v.env.After(fetchInterval, v.fetch)
	if v.missing != 0 {
		v.asked++
		v.send(v.Peers[v.asked%len(v.Peers)], &BlockRequest{v.missing})
	}
}

// onBlockRequest answers with a block and its nearest ancestors.
func (v *Validator) onBlockRequest(from sim.NodeID, id Hash) {
	var blocks []*Block
	for block := v.Blocks[id]; block != nil && len(blocks) < fetchLimit; block = v.Blocks[block.QC.Block.ID] {
		blocks = append(blocks, block)
	}
	if len(blocks) > 0 {
		v.send(from, &BlockResponse{blocks})
	}
}

// prune drops the votes of past rounds, and the blocks that have lost against the chain.
func (v *Validator) prune() {
	v.env.After(pruneInterval, v.prune)
	maps.DeleteFunc(v.votes, func(block BlockInfo, _ map[sim.NodeID]bool) bool { return block.Round < v.round })
	maps.DeleteFunc(v.Blocks, func(id Hash, block *Block) bool {
		return block.Height <= len(v.Chain) && v.Chain[block.Height-1] != id
	})
}
