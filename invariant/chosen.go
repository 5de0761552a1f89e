package invariant

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/watch/evidence"
	"seedbed.example/sim"
)

// Chosen declares that at most one value is chosen for a key, such as a slot of a log. A value is chosen as soon as a
// majority of the members have voted for it in one ballot, whether or not any server learns that. So the rule also fails if
// a new leader overrules a value whose votes were lost on their way, which hardly any client would notice.
//
// The function calls vote for each vote of the sender of which a message tells. A vote counts once, and for good, so report
// none that the sender may still lose in a crash. If a proposer votes without a message to itself, let M be any, and report
// its vote with a message that it sends to the others. In Raft, only votes for entries of the leader's own term count.
//
// [Group.Members] or [Group.Quorums] must return the servers that decide the key. If a quorum is not a majority, set
// [Group.QuorumSize]. The rule has examined nothing until a value is chosen. The cost of a vote does not grow with the run.
func Chosen[M, S any, K, B, V comparable](g *Group[S], name string, votes func(m M, sender S, vote func(key K, ballot B, value V))) {
	e := &election[K, B, V]{
		rule:    g.newRule("Chosen", name, votes == nil),
		tallies: make(map[proposal[K, B, V]]*tally),
		chosen:  make(map[K]proposal[K, B, V]),
	}
	atSends(g, e.rule, func(s send, m M, sender S) {
		votes(m, sender, func(key K, ballot B, value V) {
			p := proposal[K, B, V]{key, ballot, value}
			t, isNew := e.addVote(p, s)
			if isNew && t.reaches(g.votingQuorums(m, sender)) {
				e.choose(p)
			}
		})
	})
}

// An election is a rule of [Chosen]. Nothing ranges over its maps.
type election[K, B, V comparable] struct {
	*rule
	tallies  map[proposal[K, B, V]]*tally
	chosen   map[K]proposal[K, B, V] // the first for each key
	compared bool                    // a key has been chosen twice
}

// A proposal is what a server can vote for.
type proposal[K, B, V comparable] struct {
	key    K
	ballot B
	value  V
}

// A tally has the votes for a proposal, up to the one that has completed its quorum.
type tally struct {
	voters   []sim.NodeID // each only once
	last     send
	isChosen bool
}

// addVote returns the tally of a proposal, and reports whether a vote has changed it.
func (e *election[K, B, V]) addVote(p proposal[K, B, V], s send) (t *tally, isNew bool) {
	t = e.tallies[p]
	if t == nil {
		t = new(tally)
		e.tallies[p] = t
	}
	if t.isChosen || slices.Contains(t.voters, s.from) {
		return t, false
	}
	t.voters = append(t.voters, s.from)
	t.last = s
	return t, true
}

// reaches reports whether there are quorums, and the votes make up each of them.
func (t *tally) reaches(quorums []quorum) bool {
	for _, q := range quorums {
		if !q.isAmong(t.voters) {
			return false
		}
	}
	return len(quorums) > 0
}

// choose compares a proposal that has got its quorum with the first one that was chosen for its key.
func (e *election[K, B, V]) choose(p proposal[K, B, V]) {
	e.tallies[p].isChosen = true
	first, known := e.chosen[p.key]

	// A system may never need a second ballot for a key that is chosen. That is worth a note, and no failure.
	if !e.examined || known && !e.compared {
		e.compared = known
		e.world.Examined.CountUse(evidence.Votes, e.name, known)
	}
	e.count()

	switch {
	case !known:
		e.chosen[p.key] = p
	case first.value != p.value:
		earlier := e.tallies[first].last
		e.violate("%s, which chooses for the key %s %s, but the %s of %s at %v chose %s",
			e.says(e.tallies[p].last), record.Describe(p.key), e.describe(p),
			earlier.kind, e.world.Name(earlier.from), earlier.at.Round(time.Microsecond), e.describe(first))
	}
}

// describe returns words such as "the value x (ballot 2, with the votes of a, c)".
func (e *election[K, B, V]) describe(p proposal[K, B, V]) string {
	var names []string
	for _, voter := range e.tallies[p].voters {
		names = append(names, e.world.Name(voter))
	}
	return fmt.Sprintf("the value %s (ballot %s, with the votes of %s)",
		record.Describe(p.value), record.Describe(p.ballot), strings.Join(names, ", "))
}
