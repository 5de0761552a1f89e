package invariant_test

import (
	"fmt"
	"strings"
	"time"

	"seedbed.example/invariant"
	"seedbed.example/sim"
)

// The messages of a protocol that is too simple.
type (
	// Propose asks a server to vote for a value.
	Propose struct {
		Ballot int
		Value  string
	}
	// Vote answers it.
	Vote Propose
)

// An acceptor votes for whatever has a higher ballot.
type acceptor struct {
	env   sim.Env
	voted Propose
}

func (a *acceptor) Start(env sim.Env) { a.env = env }

func (a *acceptor) Receive(from sim.NodeID, message sim.Message) {
	m := message.(Propose)
	if m.Ballot > a.voted.Ballot {
		a.voted = m
		a.env.Send(from, Vote(m))
	}
}

// addAcceptors adds servers with these names, and returns their group.
func addAcceptors(w *sim.World, names ...string) *invariant.Group[*acceptor] {
	for _, name := range names {
		w.AddNode(name, func() sim.Node { return new(acceptor) })
	}
	return invariant.Of[*acceptor](w)
}

// propose sends a proposal to some servers, and prints the first violation.
func propose(w *sim.World, m Propose, servers ...sim.NodeID) {
	w.Go(fmt.Sprint("proposer ", m.Ballot), func(p *sim.Process) {
		for _, server := range servers {
			p.Send(server, m)
		}
	})
	w.RunFor(time.Second)
	if len(w.Violations()) > 0 {
		fmt.Println(w.Violations()[0].Message)
	}
}

// The second proposer does not ask what the servers have voted for. The rule fails although nobody has counted the votes.
func ExampleChosen() {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	g := addAcceptors(w, "a", "b", "c")
	invariant.Chosen(g, "one value is chosen", func(m Vote, _ *acceptor, vote func(key string, ballot int, value string)) {
		vote("owner", m.Ballot, m.Value)
	})

	propose(w, Propose{1, "Ann"}, 1, 2)
	propose(w, Propose{2, "Bob"}, 2, 3)
	// Output:
	// "one value is chosen" does not hold: c sends Vote, which chooses for the key owner the value Bob (ballot 2, with the votes of b, c), but the Vote of b at 0s chose the value Ann (ballot 1, with the votes of a, b)
}

// The first ballot is a fast one, in which four of five servers must vote. Three votes have chosen nothing, so the second
// ballot is free to choose another value. The third is not.
func ExampleGroup_quorumSize() {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	g := addAcceptors(w, "a", "b", "c", "d", "e")
	g.QuorumSize = func(m sim.Message, members int) int {
		if m.(Vote).Ballot == 1 {
			return members - members/4
		}
		return members/2 + 1
	}
	invariant.Chosen(g, "one value is chosen", func(m Vote, _ *acceptor, vote func(key string, ballot int, value string)) {
		vote("owner", m.Ballot, m.Value)
	})

	propose(w, Propose{1, "Ann"}, 1, 2, 3)
	propose(w, Propose{2, "Bob"}, 3, 4, 5)
	propose(w, Propose{3, "Eve"}, 1, 2, 3)
	// Output:
	// "one value is chosen" does not hold: c sends Vote, which chooses for the key owner the value Eve (ballot 3, with the votes of a, b, c), but the Vote of e at 1s chose the value Bob (ballot 2, with the votes of c, d, e)
}

// The values are versions of a log, each of which must continue those of the lower ballots.
func ExamplePairs() {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	g := addAcceptors(w, "a", "b")
	invariant.Pairs(g, "a later log continues an earlier one", func(a, b Vote) bool {
		return a.Ballot > b.Ballot || strings.HasPrefix(b.Value, a.Value)
	})

	propose(w, Propose{1, "x"}, 1, 2)
	propose(w, Propose{2, "x y"}, 1)
	propose(w, Propose{3, "x z"}, 2)
	// Output:
	// "a later log continues an earlier one" does not hold: b sends Vote, which does not agree with the Vote that a sent at 1s
	// now:     {Ballot:3 Value:x z}
	// earlier: {Ballot:2 Value:x y}
}
