package paxos

import (
	"fmt"

	"seedbed.example/protocols/tally"
	"seedbed.example/sim"
)

// An Observer is called when a server takes a step, so that a checker can follow
// the protocol.
//
//seedbed:simulated
type Observer interface {
	// Proposed is called when a proposer starts phase 2 of a ballot.
	Proposed(node sim.NodeID, decree string, ballot Ballot, value string)
	// Accepted is called when an acceptor sends that it has accepted a proposal.
	Accepted(node sim.NodeID, decree string, ballot Ballot, value string)
	// Learned is called each time a learner receives or finds the chosen value.
	Learned(node sim.NodeID, decree string, value string)
}

// noObserver ignores all steps.
type noObserver struct{}

func (noObserver) Proposed(sim.NodeID, string, Ballot, string) {}
func (noObserver) Accepted(sim.NodeID, string, Ballot, string) {}
func (noObserver) Learned(sim.NodeID, string, string)          {}

// Invariants is an [Observer] that checks the properties that the paper proves
// (§2.1, §2.2):
//
//   - "one value a ballot": no two proposals have the same ballot and different
//     values.
//   - "P2b": if a value is chosen, every proposal with a higher ballot has that
//     value.
//   - "learning": a server learns only a value that is chosen.
//   - "agreement": all servers learn the same value.
//
// It sees all accepted proposals, so it knows that a value is chosen before any
// server does.
type Invariants struct {
	report  func(decree, property, message string)
	servers int
	decrees map[string]*observed
}

// observed has the proposals of one decree.
type observed struct {
	ballots []*ballotSeen
	chosen  *ballotSeen // the lowest ballot that a majority has accepted
	learned *string
	learner sim.NodeID // the first one to learn it
}

// A ballotSeen is a proposal and the acceptors that have accepted it.
type ballotSeen struct {
	ballot   Ballot
	value    string
	accepted tally.Set
}

// NewInvariants returns a checker for a number of servers. It calls report for
// each violation.
func NewInvariants(servers int, report func(decree, property, message string)) *Invariants {
	return &Invariants{report: report, servers: servers, decrees: make(map[string]*observed)}
}

func (v *Invariants) decree(name string) *observed {
	o := v.decrees[name]
	if o == nil {
		o = &observed{}
		v.decrees[name] = o
	}
	return o
}

// ballot returns the entry of a proposal, and creates it if necessary.
func (o *observed) ballot(b Ballot, value string) *ballotSeen {
	for _, seen := range o.ballots {
		if seen.ballot == b && seen.value == value {
			return seen
		}
	}
	seen := &ballotSeen{ballot: b, value: value}
	o.ballots = append(o.ballots, seen)
	return seen
}

// Proposed implements [Observer].
func (v *Invariants) Proposed(node sim.NodeID, decree string, ballot Ballot, value string) {
	o := v.decree(decree)
	for _, seen := range o.ballots {
		if seen.ballot == ballot && seen.value != value {
			v.report(decree, "one value a ballot", fmt.Sprintf("one value a ballot (§2.2): decree %s: node %v proposes %q in ballot %v, which already has the value %q", decree, node, value, ballot, seen.value))
		}
	}
	seen := o.ballot(ballot, value)
	if o.chosen != nil {
		v.compare(decree, o.chosen, seen)
	}
}

// Accepted implements [Observer].
func (v *Invariants) Accepted(node sim.NodeID, decree string, ballot Ballot, value string) {
	o := v.decree(decree)
	seen := o.ballot(ballot, value)
	if !seen.accepted.Add(node) || seen.accepted.Len() != tally.Majority(v.servers) {
		return
	}
	if o.chosen == nil || ballot.compare(o.chosen.ballot) < 0 {
		o.chosen = seen
	}
	for _, other := range o.ballots {
		v.compare(decree, seen, other)
	}
}

// compare checks P2b for a chosen proposal and another one.
func (v *Invariants) compare(decree string, chosen, other *ballotSeen) {
	if other.ballot.compare(chosen.ballot) > 0 && other.value != chosen.value {
		v.report(decree, "P2b", fmt.Sprintf("P2b (§2.2): decree %s: %q is chosen in ballot %v, but %q is proposed in the higher ballot %v", decree, chosen.value, chosen.ballot, other.value, other.ballot))
	}
}

// Learned implements [Observer].
func (v *Invariants) Learned(node sim.NodeID, decree string, value string) {
	o := v.decree(decree)
	if o.learned != nil && *o.learned != value {
		v.report(decree, "agreement", fmt.Sprintf("agreement (§2.1): decree %s: node %v has learned %q, but node %v learns %q", decree, o.learner, *o.learned, node, value))
	}
	if o.learned == nil {
		first := value // allocated only this once
		o.learned, o.learner = &first, node
	}
	for _, seen := range o.ballots {
		if seen.value == value && seen.accepted.Len() >= tally.Majority(v.servers) {
			return
		}
	}
	v.report(decree, "learning", fmt.Sprintf("learning (§2.1): decree %s: node %v learns %q, which no majority has accepted", decree, node, value))
}
