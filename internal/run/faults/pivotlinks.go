package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/sim"
)

// The reaction "pivot", which reactpivot.go explains, holds back what an outsider sends or is sent. All messages of one link
// and period are one strike, a [Hold], so that shrinking keeps or removes them together. Nobody knows in advance when they
// will be released, so they are sent with the longest delay and hastened later.
//
// A link that keeps its order can't hasten a message. There each period is a [Partition] instead.

// pivotLinks is what the reaction remembers of links.
type pivotLinks struct {
	open      map[link]*batch // the batch that takes further messages
	held      []*batch        // all that may still be released, the oldest first
	oldArrive []time.Duration // by server: when old messages reach it, or 0

	arrivals map[uint64]time.Duration // of the messages that are being released, by their events
}

func newPivotLinks(size int) pivotLinks {
	return pivotLinks{open: make(map[link]*batch), oldArrive: make([]time.Duration, size), arrivals: make(map[uint64]time.Duration)}
}

// A batch is the messages that one strike holds.
type batch struct {
	from, to sim.NodeID
	period   int
	strike   int           // its index
	release  time.Duration // from then on its messages take their usual time
	messages []heldFlight
	released bool
}

type heldFlight struct {
	engine.Flight
	sent time.Duration
}

// cutsLinks reports whether the periods are partitions.
func (s *pivoting) cutsLinks() bool { return s.in.inOrder }

// keepBack holds a message from or to an outsider.
func (s *pivoting) keepBack(src *source, p *engine.Operation) {
	if s.cutsLinks() {
		if s.in.world.Now() <= s.lastStrike { // the partition has not begun yet
			(&occasion{rule: s.rule, source: src}).drop(p)
		}
		return
	}
	from, to := src.Node, sim.NodeID(p.Peer)
	period := s.number
	if p.Step == s.lateHandler {
		period--
	}
	// A plan says by the time of its handler whether a message is held.
	began := s.in.world.Now()
	b := s.links.open[link{from, to}]
	if b == nil || b.period != period || b.release <= p.Now {
		b = &batch{from: from, to: to, period: period, strike: len(s.strikes), release: p.Now + time.Duration(s.Lasts)}
		s.strikes = append(s.strikes, strike{Entry: Entry{At: began}})
		s.in.effects[s.entry].begun = true
		s.links.open[link{from, to}] = b
		if s.chance(s.odds.releasable) {
			s.links.held = append(s.links.held, b)
		}
	}
	entry := &s.strikes[b.strike].Entry
	entry.For = began + 1 - entry.At
	s.logRelease(b)
	p.Fate.Late = b.release - p.Now
	s.noteFlight(b, p)
}

// holdRequest holds a message of a client. That is no server, so the strike is aimed at the single message.
func (s *pivoting) holdRequest(src *source, p *engine.Operation) {
	o := &occasion{rule: s.rule, source: src}
	if s.cutsLinks() {
		o.drop(p)
		return
	}
	b := &batch{from: sim.NodeID(p.Peer), to: src.Node, period: s.number, strike: len(s.strikes), release: p.Now + time.Duration(s.Lasts)}
	o.strikeMessage(faultkind.Delay, time.Duration(s.Lasts), p)
	s.links.held = append(s.links.held, b)
	s.noteFlight(b, p)
}

// noteFlight adds the message that is being announced to a batch.
func (s *pivoting) noteFlight(b *batch, p *engine.Operation) {
	sent := p.Now
	p.Done = append(p.Done, func(time.Duration) {
		flight := s.in.world.LastFlight()
		if flight.Undelayed > 0 {
			b.messages = append(b.messages, heldFlight{flight, sent})
		}
	})
}

// logRelease lets the strike of a batch say when its messages arrive.
func (s *pivoting) logRelease(b *batch) {
	logged := &s.strikes[b.strike]
	if s.isClient(b.from) {
		logged.place.By = Duration(b.release - b.messages[0].sent)
	} else {
		logged.Fault = Hold{From: b.from, To: b.to, Late: Duration(b.release - logged.At - logged.For)}
	}
}

// release lets some batches arrive from a time on, and reports whether there were any.
func (s *pivoting) release(at time.Duration, wanted func(*batch) bool) (some bool) {
	some = s.releaseAmong(s.links.held, at, wanted)
	s.settleReleases()
	return some
}

// releaseAmong is release for a part of the held batches, in their order. It takes effect in settleReleases.
func (s *pivoting) releaseAmong(batches []*batch, at time.Duration, wanted func(*batch) bool) (some bool) {
	for _, b := range batches {
		if len(b.messages) == 0 || !wanted(b) {
			continue
		}
		b.released = true
		at = soon(max(at, b.messages[len(b.messages)-1].sent))
		if at >= b.release {
			continue
		}
		b.release, some = at, true
		s.logRelease(b)
		for _, m := range b.messages {
			s.links.arrivals[m.Event] = m.Undelayed + at - m.sent
		}
		if s.links.open[link{b.from, b.to}] == b {
			delete(s.links.open, link{b.from, b.to})
		}
	}
	return some
}

// settleReleases looks once at all batches and all messages in flight, however many links have been released.
func (s *pivoting) settleReleases() {
	s.links.held = slices.DeleteFunc(s.links.held, func(b *batch) bool { return b.released })
	if len(s.links.arrivals) > 0 {
		s.in.world.HastenAll(s.links.arrivals)
		clear(s.links.arrivals)
	}
}

// changeLinks is called when a period begins. What the links of its quorum have lately held arrives from a time on, and for
// each link at a time of its own.
func (s *pivoting) changeLinks(now, reopens time.Duration) {
	if s.cutsLinks() {
		outsiders := slices.DeleteFunc(slices.Clone(s.in.nodes), func(id sim.NodeID) bool { return !s.outside[id] })
		if len(outsiders) > 0 {
			sides := [][]sim.NodeID{outsiders, without(s.in.nodes, outsiders)}
			s.replaceCut(Entry{soon(now), time.Duration(s.Lasts), Partition{Groups: sides}})
		}
		return
	}
	recent := make([]map[sim.NodeID][]*batch, len(s.outside)) // by sender and receiver
	for _, b := range s.links.held {
		if b.period < s.number-2 || s.isClient(b.from) {
			continue
		}
		if recent[b.from] == nil {
			recent[b.from] = make(map[sim.NodeID][]*batch)
		}
		recent[b.from][b.to] = append(recent[b.from][b.to], b)
	}

	inside := slices.DeleteFunc(slices.Clone(s.in.nodes), func(id sim.NodeID) bool { return s.outside[id] })
	for _, from := range inside {
		for _, to := range inside {
			wasHeld := from != to && (s.wasOutside[from] || s.wasOutside[to])
			if !wasHeld || s.chance(linkKeepsOldMessages) {
				continue
			}
			late := time.Duration(s.dice.roll(4)) * roundTrips
			some := s.releaseAmong(recent[from][to], reopens+late, func(*batch) bool { return true })
			if some && late > roundTrips {
				s.links.oldArrive[to] = reopens + late
			}
		}
	}
	s.settleReleases()
}

// reactsToOldMessages reports whether this step of a server is its first since old messages have reached it, and may come
// from those.
func (s *pivoting) reactsToOldMessages(server sim.NodeID, now time.Duration) bool {
	arrived := s.links.oldArrive[server]
	if arrived == 0 || now < arrived {
		return false
	}
	s.links.oldArrive[server] = 0
	return now-arrived < 2*roundTrips
}

// releaseToNewLeader lets a server that has just won an election get the requests that wait for it, and perhaps messages of
// any age.
func (s *pivoting) releaseToNewLeader(leader sim.NodeID, now time.Duration) {
	alsoOld := s.chance(s.odds.releaseToNewLeader)
	s.release(now, func(b *batch) bool {
		isWaitingRequest := s.isClient(b.from) && b.period >= s.number-1
		return b.to == leader && (isWaitingRequest || alsoOld && s.chance(evenOdds))
	})
}

// releaseOld lets a server or the receiver of its message get one batch, mostly a recent one.
func (s *pivoting) releaseOld(server sim.NodeID, p *engine.Operation) {
	at, peer := p.Now, sim.NodeID(p.Peer)
	if !s.isClient(peer) && !s.outside[peer] && s.chance(evenOdds) {
		server = peer
		at += time.Duration(s.dice.roll(2)) * roundTrips / 2 // before or after the message that is being sent
	}
	var chosen *batch
	for _, b := range slices.Backward(s.links.held) {
		if b.to != server {
			continue
		}
		chosen = b
		if s.chance(evenOdds) {
			break
		}
	}
	if s.release(at, func(b *batch) bool { return b == chosen }) {
		s.links.oldArrive[server] = at
	}
}

// KeepOrder tells the faults that react that no message can overtake another, or be late by much.
func (in *Injector) KeepOrder() { in.inOrder = true }
