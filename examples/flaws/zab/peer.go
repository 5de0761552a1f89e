// Package zab is the atomic broadcast of ZooKeeper, without snapshots, on the simulated disk. Servers elect the one with
// the latest history. It has a quorum accept a new epoch, brings their logs in line with its own, and then proposes
// transactions. Timeouts are counted in ticks of half a second.
package zab

import (
	"slices"
	"time"

	"seedbed.example/examples/flaws/zab/election"
	"seedbed.example/examples/flaws/zab/txnlog"
	"seedbed.example/sim"
)

// Flaws has a switch for each flaw.
type Flaws struct {
	EpochFirst bool // a follower stores the leader's epoch before its history (ZOOKEEPER-4643)
	CacheHole  bool // what a follower catches up on is missing from its cache of transactions (ZOOKEEPER-4925)
}

const (
	tickTime     = 500 * time.Millisecond
	syncLimit    = 4 // ticks of silence after which a leader or a follower gives up
	trimInterval = 10 * time.Second
	cacheSize    = 20
)

// A PacketType says which fields of a Packet count.
type PacketType int32

// These are the types of packet, in the order of the protocol.
const (
	Notification PacketType = iota
	FollowerInfo
	LeaderInfo
	AckEpoch
	NewLeader
	Ack
	Proposal
	Commit
	Ping
)

func (t PacketType) String() string {
	return [...]string{"Notification", "FollowerInfo", "LeaderInfo", "AckEpoch", "NewLeader", "Ack", "Proposal", "Commit", "Ping"}[t]
}

// A Session stands for a connection between a follower and its leader. Each of them draws one half.
type Session struct{ Follower, Leader uint32 }

// A Packet is the envelope of everything between servers.
type Packet struct {
	Type      PacketType
	Vote      *election.Vote
	Session   Session
	Seq       int // counts the leader's packets in the session, which breaks if one is lost
	Epoch     uint64
	Zxid      txnlog.Zxid
	Committed txnlog.Zxid
	Txns      []txnlog.Txn
}

// A Write is the request of a client, and Written the answer.
type (
	Write   struct{ Data uint64 }
	Written struct{ OK bool }
)

// A Peer is one server of the ensemble.
type Peer struct {
	Peers   []sim.NodeID
	Flaws   Flaws
	OnApply func(position int, txn txnlog.Txn)

	txnlog.Database
	cache   []txnlog.Txn // the end of the log, from which a leader brings followers up to date
	applied int

	env      sim.Env
	ticker   sim.Timer
	election *election.Election
	leader   *leader   // nil unless it leads
	follower *follower // nil unless it follows
}

func (p *Peer) quorum() int { return len(p.Peers)/2 + 1 }

func (p *Peer) check(err error) {
	if err != nil {
		p.env.Halt(err)
	}
}

// Start reads the disk, and looks for a leader.
func (p *Peer) Start(env sim.Env) {
	p.env = env
	p.check(p.Open(env.Disk()))
	p.cache = slices.Clone(p.Log)
	p.trimCache()
	p.election = election.New(env, p.Peers, p)
	p.ticker = env.NewTimer(p.tick)
	p.ticker.Reset(tickTime)
	p.look()
}

func (p *Peer) trimCache() {
	p.env.After(trimInterval, p.trimCache)
	p.cache = p.cache[max(len(p.cache)-cacheSize, 0):]
}

func (p *Peer) tick() {
	p.ticker.Reset(tickTime)
	switch {
	case p.leader != nil:
		p.leader.tick()
	case p.follower != nil:
		p.follower.tick()
	default:
		p.election.Notify()
	}
}

// Receive passes a message on to the role that it is for.
func (p *Peer) Receive(from sim.NodeID, message sim.Message) {
	packet, ok := message.(*Packet)
	switch {
	case !ok && p.leader != nil && p.leader.phase == broadcasting:
		p.leader.propose(from, message.(*Write))
	case !ok:
		p.env.Send(from, &Written{})
	case packet.Type == Notification:
		p.election.Receive(from, *packet.Vote)
	case p.leader != nil:
		p.leader.receive(from, packet)
	case p.follower != nil && from == p.follower.leader:
		p.follower.receive(packet)
	}
}

// look gives up any role, and begins a round of the election.
func (p *Peer) look() {
	p.leader, p.follower = nil, nil
	p.election.Look()
}

// Self returns this server as a candidate.
func (p *Peer) Self() election.Candidate {
	return election.Candidate{ID: p.env.ID(), Epoch: p.CurrentEpoch, Zxid: uint64(p.LastZxid())}
}

// SendVote sends a notification of the election.
func (p *Peer) SendVote(to sim.NodeID, vote election.Vote) {
	p.env.Send(to, &Packet{Type: Notification, Vote: &vote})
}

// Elected takes the role that the election has given this server.
func (p *Peer) Elected(id sim.NodeID) {
	if id == p.env.ID() {
		p.leader = &leader{p: p, learners: map[sim.NodeID]*learner{}, clients: map[txnlog.Zxid]sim.NodeID{}}
		p.election.Notify()
		return
	}
	p.follower = &follower{p: p, leader: id, session: Session{Follower: p.drawID()}}
	p.follower.connect()
}

func (p *Peer) drawID() uint32 { return uint32(1 + p.env.Rand("session").N(1<<32-1)) }

// logProposal stores a transaction that is not committed yet.
func (p *Peer) logProposal(txn txnlog.Txn) {
	p.check(p.Append(txn))
	p.cache = append(p.cache, txn)
}

// apply carries out the transactions up to zxid.
func (p *Peer) apply(zxid txnlog.Zxid) {
	for p.applied < len(p.Log) && p.Log[p.applied].Zxid <= zxid {
		p.applied++
		p.OnApply(p.applied, p.Log[p.applied-1])
	}
}
