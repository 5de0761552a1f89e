package invariant_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/invariant"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// The synod is single-decree Paxos without a disk. Each server proposes its name, again and again, to all servers and itself.
type (
	prepare  struct{ Ballot int }
	promised struct {
		Ballot int
		Last   accept
	}
	accept struct {
		Ballot int
		Value  string
	}
	accepted accept
	decided  struct{ Value string }
)

// synodRules say how many servers each phase waits for.
type synodRules struct {
	promises, votes int
	ignoresVotes    bool // a proposer keeps its own value
}

type synod struct {
	synodRules
	env sim.Env
	all []sim.NodeID

	highest int    // ballot that it has promised
	last    accept // that it has voted for

	ballot            int // of its own proposal
	best              accept
	promisers, voters map[sim.NodeID]bool
}

func (s *synod) Start(env sim.Env) {
	s.env = env
	s.proposeLater()
}

func (s *synod) proposeLater() {
	s.env.After(s.env.Rand("pause").Between(time.Millisecond, 300*time.Millisecond), func() {
		s.ballot = (max(s.ballot, s.highest)/10+1)*10 + int(s.env.ID())
		s.best = accept{Value: fmt.Sprint("of ", s.env.ID())}
		s.promisers, s.voters = make(map[sim.NodeID]bool), make(map[sim.NodeID]bool)
		s.broadcast(prepare{s.ballot})
		s.proposeLater()
	})
}

func (s *synod) broadcast(m sim.Message) {
	for _, id := range s.all {
		s.env.Send(id, m)
	}
}

func (s *synod) Receive(from sim.NodeID, message sim.Message) {
	switch m := message.(type) {
	case prepare:
		if m.Ballot > s.highest {
			s.highest = m.Ballot
			s.env.Send(from, promised{m.Ballot, s.last})
		}
	case promised:
		if m.Ballot != s.ballot || len(s.promisers) == s.promises {
			return
		}
		s.promisers[from] = true
		if m.Last.Ballot > s.best.Ballot && !s.ignoresVotes {
			s.best = m.Last
		}
		if len(s.promisers) == s.promises {
			s.broadcast(accept{s.ballot, s.best.Value})
		}
	case accept:
		if m.Ballot >= s.highest {
			s.highest, s.last = m.Ballot, m
			s.env.Send(from, accepted(m))
		}
	case accepted:
		if m.Ballot != s.ballot || len(s.voters) == s.votes {
			return
		}
		s.voters[from] = true
		if len(s.voters) == s.votes {
			s.broadcast(decided{m.Value})
		}
	}
}

func chosenOnce(g *invariant.Group[*synod]) {
	invariant.Chosen(g, "one value", func(m accepted, _ *synod, vote func(string, int, string)) { vote("v", m.Ballot, m.Value) })
}

func decisionsAgree(g *invariant.Group[*synod]) {
	invariant.Pairs(g, "one decision", func(a, b decided) bool { return a == b })
}

func quorumHasDecision(g *invariant.Group[*synod]) {
	invariant.Majority(g, "a quorum has it", func(m decided, _, kept *synod) bool { return kept.last.Value == m.Value })
}

// withQuorum declares rules for a group whose quorums have a size.
func withQuorum(size int, rules ...func(*invariant.Group[*synod])) func(*invariant.Group[*synod]) {
	return func(g *invariant.Group[*synod]) {
		g.QuorumSize = func(sim.Message, int) int { return size }
		for _, declare := range rules {
			declare(g)
		}
	}
}

func synodOfFive(rules synodRules, declare func(*invariant.Group[*synod])) *runner.Scenario {
	return runner.Unwrap(scenarios.New("synod", func(w *sim.World) scenarios.Setup {
		for _, name := range []string{"a", "b", "c", "d", "e"} {
			w.AddNode(name, func() sim.Node { return &synod{synodRules: rules, all: w.Servers()} })
		}
		declare(invariant.Of[*synod](w))
		return scenarios.Setup{Faults: "network", Without: []string{"crash"}, Span: time.Second}
	}))
}

func TestRulesForQuorumsTellRightFromWrong(t *testing.T) {
	for name, c := range map[string]struct {
		rules   synodRules
		declare func(*invariant.Group[*synod])
		words   string // of the violation; "" for a correct protocol
	}{
		"majorities":        {synodRules{3, 3, false}, withQuorum(3, chosenOnce, decisionsAgree, quorumHasDecision), ""},
		"majorities, plain": {synodRules{3, 3, false}, chosenOnce, ""},
		"few promises":      {synodRules{2, 4, false}, withQuorum(4, chosenOnce, decisionsAgree, quorumHasDecision), ""},
		"few votes":         {synodRules{4, 2, false}, withQuorum(2, chosenOnce, decisionsAgree, quorumHasDecision), ""},

		"overruled votes":    {synodRules{3, 3, true}, chosenOnce, "sends accepted, which chooses for the key v the value of "},
		"overruled decision": {synodRules{3, 3, true}, decisionsAgree, "sends decided, which does not agree with the decided that "},
		"disjoint quorums":   {synodRules{1, 2, false}, withQuorum(2, chosenOnce), "which chooses for the key v"},
		"early decision":     {synodRules{2, 3, false}, withQuorum(4, quorumHasDecision), "at most 3 of the 5 members keep what that promises, and a quorum is 4: "},
	} {
		t.Run(name, func(t *testing.T) {
			s := synodOfFive(c.rules, c.declare)
			for seed := range uint64(30) {
				r := run(t, s, runner.Config{Seed: seed})
				if r.Verdict != checkers.Holds && c.words != "" {
					mustViolate(t, r, c.words)
					return
				}
				mustHold(t, r)
			}
			if c.words != "" {
				t.Error("no seed fails")
			}
		})
	}
}

func TestRulesForQuorumsHaveEvidenceAndKeepTheRun(t *testing.T) {
	correct := synodRules{promises: 3, votes: 3}
	checked := run(t, synodOfFive(correct, withQuorum(3, chosenOnce, decisionsAgree)), noFaults)
	facts := mustHold(t, checked)
	verdict, why := facts.Verdict()
	notes := strings.Join(facts.NotTested(), "\n")
	if verdict != checkers.Holds || strings.Contains(notes, `"one `) {
		t.Errorf("got %s: %s, with the notes %q", verdict, why.Text, notes)
	}
	if run(t, synodOfFive(correct, withQuorum(3)), noFaults).Hash != checked.Hash {
		t.Error("the rules have changed the run")
	}
}
