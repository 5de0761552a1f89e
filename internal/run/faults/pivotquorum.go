package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
)

// This file chooses the quorums of the reaction "pivot", which reactpivot.go explains.

// pivotMembers are the servers from which the quorums are taken. In a sharded system they are one replica group, since a
// majority of all servers means nothing there.
type pivotMembers struct {
	servers []sim.NodeID // nil until they are known
	pick    int          // which of several groups they are, modulo the number of groups

	// If the test does not name its groups, they are guessed from the messages.
	traffic [][]int       // the number of messages, by sender and receiver
	since   time.Duration // when the counting began
}

func newPivotMembers(size int, now time.Duration) pivotMembers {
	return pivotMembers{traffic: slices.Collect(slices.Chunk(make([]int, size*size), size)), since: now}
}

// choose takes one of some groups for the members, if there is any.
func (m *pivotMembers) choose(groups [][]sim.NodeID) {
	if len(groups) > 0 {
		m.servers = groups[m.pick%len(groups)]
	}
}

// largestGroup is the size up to which a cluster is taken for one group, unless the test names its groups.
const largestGroup = 5

// findMembers is called for each message until it has set the members. In a large cluster it first counts the messages.
func (s *pivoting) findMembers(sender sim.NodeID, p *engine.Operation) {
	m, all := &s.members, s.in.nodes
	if s.in.groups != nil || len(all) <= largestGroup { // switchQuorum asks for the groups of the test
		m.servers = all
		return
	}
	receiver := sim.NodeID(p.Peer)
	if !s.isClient(receiver) {
		m.traffic[sender][receiver]++
	}
	if p.Now-m.since >= s.patience() {
		m.servers = all
		m.choose(m.guessGroups(all))
	}
}

// guessGroups takes each busy server, together with the peers to which it sends most, for a leader and its followers.
func (m *pivotMembers) guessGroups(all []sim.NodeID) (groups [][]sim.NodeID) {
	const fewestMessages, smallestGroup = 4, 3
	for _, leader := range all {
		sent := m.traffic[leader]
		most := slices.Max(sent)
		isStranger := func(other sim.NodeID) bool { return other != leader && sent[other]*2 < most }
		group := slices.DeleteFunc(slices.Clone(all), isStranger)
		if len(group) >= smallestGroup && most >= fewestMessages {
			groups = append(groups, group)
		}
	}
	return groups
}

// A quorumSwitch says how a period ends.
type quorumSwitch struct {
	trigger      sim.NodeID // the server whose step ends it, or 0
	pivot        sim.NodeID // 0 for any server of its quorum
	afterHandler bool       // the messages of the running handler still go to the old quorum
}

// switchQuorum begins the next period.
func (s *pivoting) switchQuorum(p *engine.Operation, next quorumSwitch) {
	s.lateHandler = 0
	if next.afterHandler {
		s.lateHandler = p.Step
	}
	if s.in.groups != nil { // the members of a group can change during a run
		s.members.choose(s.in.groups())
	}
	pivot := s.replaceOutsiders(next.pivot)

	s.number++
	s.period = period{steps: s.steps[:0], lastNewStep: p.Now}
	s.awaitsOperation = s.chance(s.odds.awaitOperation)
	s.shielded = s.chance(s.odds.shieldOutsiders)

	// Old messages and requests wait for a server that restarts, which would lose them otherwise.
	resumes := p.Now
	restarted := s.mayRestart(next.trigger, pivot, p.Now)
	if restarted {
		resumes += roundTrips
	}
	s.changeLinks(p.Now, resumes)
	s.cueSomeClients(resumes)
}

// replaceOutsiders lets all outsiders into the quorum, and puts out as many of the other members as it can spare. It returns
// the pivot, which stays: the wanted one, or for 0 any.
func (s *pivoting) replaceOutsiders(wanted sim.NodeID) (pivot sim.NodeID) {
	quorum := slices.DeleteFunc(slices.Clone(s.members.servers), func(id sim.NodeID) bool { return s.outside[id] })
	pivot = wanted
	if pivot == 0 && len(quorum) > 0 {
		pivot = quorum[s.dice.roll(len(quorum))]
	}
	candidates := without(quorum, []sim.NodeID{pivot})

	copy(s.wasOutside, s.outside)
	clear(s.outside)
	for range min(s.spare(), len(candidates)) {
		i := s.dice.roll(len(candidates))
		s.outside[candidates[i]] = true
		candidates = slices.Delete(candidates, i, i+1)
	}
	return pivot
}

// spare returns how many members are outside a bare quorum.
func (s *pivoting) spare() int {
	spare := (len(s.members.servers) - 1) / 2
	if s.MaxDown > 0 {
		spare = min(spare, s.MaxDown)
	}
	if s.zones != nil { // a zone is as large as the cluster can spare
		spare = min(spare, len(s.zones[0]))
	}
	return spare
}

// mayRestart restarts the trigger or the pivot of some switches, and reports whether it has tried to.
func (s *pivoting) mayRestart(trigger, pivot sim.NodeID, now time.Duration) bool {
	victim := trigger
	if victim == 0 || s.chance(s.odds.restartPivot) {
		victim = pivot
	}
	isFirstPeriod := s.number == 1
	if isFirstPeriod || !s.chance(s.odds.restartAtSwitch) || !has(s.Nodes, victim) || !s.in.world.Up(victim) {
		return false
	}
	s.strikeAt(Entry{soon(now), time.Millisecond, Crash{[]sim.NodeID{victim}}})
	return true
}
