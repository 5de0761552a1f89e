package invariant_test

import (
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/judge"
	"seedbed.example/invariant"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// A speaker sends what the test tells it to, and has no disk.
type speaker struct {
	env  sim.Env
	said int // its last number
}

func (s *speaker) Start(env sim.Env) { s.env = env }

func (s *speaker) Receive(_ sim.NodeID, message sim.Message) {
	l, ok := message.(line)
	if !ok {
		return
	}
	n, ok := l.message.(int)
	if ok {
		s.said = n
	}
	s.env.Send(l.to, l.message)
}

// A line is a message of one speaker to another. Without a message, the first one crashes and restarts.
type line struct {
	from, to sim.NodeID
	message  sim.Message
}

type speakers = *invariant.Group[*speaker]

// play runs the lines one after another, among the speakers a to e.
func play(t *testing.T, declare func(*sim.World, speakers), lines ...line) *runner.Result {
	t.Helper()
	s := scenarios.New("speakers", func(w *sim.World) scenarios.Setup {
		for _, name := range []string{"a", "b", "c", "d", "e"} {
			w.AddNode(name, func() sim.Node { return new(speaker) })
		}
		declare(w, invariant.Of[*speaker](w))
		w.Go("prompter", func(p *sim.Process) {
			for _, l := range lines {
				p.Sleep(10 * time.Millisecond)
				if l.message == nil {
					w.Crash(l.from)
					w.Restart(l.from)
				} else {
					p.Send(l.from, l)
				}
			}
		})
		return scenarios.Setup{Span: 20 * time.Second}
	})
	return run(t, runner.Unwrap(s), noFaults)
}

// mustSay checks the verdict of a search with one run that has no violation, and words of its reason or its notes.
func mustSay(t *testing.T, r *runner.Result, want checkers.Verdict, words string) {
	t.Helper()
	facts := mustHold(t, r)
	facts.Runs = 2 // a single run gets no advice
	verdict, why := facts.Verdict()
	text := why.Text + "\n" + strings.Join(facts.NotTested(), "\n")
	if verdict != want || !strings.Contains(text, words) {
		t.Errorf("got %s: %s, want %s with %q", verdict, text, want, words)
	}
}

func uniqueNumber(_ *sim.World, g speakers) {
	invariant.Unique(g, "one number", func(n int, _ *speaker, say func(string, int)) { say("n", n) })
}

func growingNumber(_ *sim.World, g speakers) {
	invariant.Grows(g, "it grows", func(n int, _ *speaker, say func(string, int)) { say("n", n) })
}

func equalNumbers(_ *sim.World, g speakers) {
	invariant.Pairs(g, "equal numbers", func(a, b int) bool { return a == b })
}

func TestMessageToItselfBindsAServerUntilItGoesDown(t *testing.T) {
	restart := line{from: 1}
	for name, declare := range map[string]func(*sim.World, speakers){"Unique": uniqueNumber, "Grows": growingNumber, "Pairs": equalNumbers} {
		t.Run(name, func(t *testing.T) {
			mustViolate(t, play(t, declare, line{1, 1, 2}, line{2, 2, 1}), "b sends int")
			mustViolate(t, play(t, declare, line{1, 2, 2}, line{1, 1, 1}), "a sends int")
			mustHold(t, play(t, declare, line{1, 1, 2}, restart, line{1, 2, 1}))
			mustViolate(t, play(t, declare, line{1, 1, 2}, restart, line{1, 1, 2}, line{2, 3, 1}), "b sends int")

			// What another node has heard stays said, in whichever order a broadcast is sent.
			mustViolate(t, play(t, declare, line{1, 1, 2}, line{1, 2, 2}, restart, line{1, 2, 1}), "a sends int")
			mustViolate(t, play(t, declare, line{1, 2, 2}, line{1, 1, 2}, restart, line{1, 2, 1}), "a sends int")
		})
	}
	mustViolate(t, play(t, growingNumber, line{1, 2, 2}, line{1, 1, 3}, restart, line{1, 2, 1}), "but a gave it the value 2")
}

func TestPromiseToItselfIsCheckedInMemory(t *testing.T) {
	remembers := func(_ *sim.World, g speakers) {
		invariant.Durable(g, "it is kept", func(n int, _, kept *speaker) bool { return kept.said == n })
	}
	mustSay(t, play(t, remembers, line{1, 1, 7}), checkers.Holds, "")
	mustViolate(t, play(t, remembers, line{1, 2, 7}), "if it lost power now")

	mostHaveIt := func(_ *sim.World, g speakers) {
		invariant.Majority(g, "most have it", func(n int, _, kept *speaker) bool { return kept.said == n })
	}
	mustViolate(t, play(t, mostHaveIt, line{1, 1, 7}), "at most 1 of the 5 members")
}

func chosenValue(_ *sim.World, g speakers) {
	invariant.Chosen(g, "one value", func(m Vote, _ *speaker, vote func(string, int, string)) { vote("v", m.Ballot, m.Value) })
}

// votes returns a vote of each of some speakers, which it sends to the first speaker.
func votes(ballot int, value string, voters ...sim.NodeID) (lines []line) {
	for _, voter := range voters {
		lines = append(lines, line{voter, 1, Vote{ballot, value}})
	}
	return lines
}

func TestWhichVotesChooseAValue(t *testing.T) {
	members := func(sets ...[]sim.NodeID) func(*sim.World, speakers) {
		return func(_ *sim.World, g speakers) {
			g.Quorums = func(sim.Message, *speaker) [][]sim.NodeID { return sets }
		}
	}
	joint := members([]sim.NodeID{1, 2, 3}, []sim.NodeID{3, 4, 5})
	lateStart := func(w *sim.World, _ speakers) {
		for _, late := range []sim.NodeID{4, 5} {
			w.Crash(late)
			w.At(35*time.Millisecond, func() { w.Restart(late) })
		}
	}
	for name, c := range map[string]struct {
		first   []line
		prepare func(*sim.World, speakers)
		chooses bool
	}{
		"a majority, with a vote to itself": {votes(1, "x", 1, 2, 3), nil, true},
		"a majority that has crashed":       {append(votes(1, "x", 1, 2, 3), line{from: 1}, line{from: 2}), nil, true},
		"a minority":                        {votes(1, "x", 1, 2), nil, false},
		"a vote twice":                      {votes(1, "x", 1, 2, 2), nil, false},
		"two ballots":                       {append(votes(1, "x", 1, 2), votes(2, "x", 3)...), nil, false},
		"two values":                        {append(votes(1, "x", 1, 2), votes(1, "y", 3)...), nil, false},
		"most of those that have started":   {votes(1, "x", 1, 2), lateStart, false},
		"most members":                      {votes(1, "x", 1, 2), members([]sim.NodeID{1, 2, 3}), true},
		"others than members":               {votes(1, "x", 1, 4, 5), members([]sim.NodeID{1, 2, 3}), false},
		"half of the members":               {votes(1, "x", 1, 2), members([]sim.NodeID{1, 2, 3}, []sim.NodeID{1, 2, 3, 4}), false},
		"only the old members":              {votes(1, "x", 1, 2, 3), joint, false},
		"the old and the new members":       {votes(1, "x", 2, 3, 4), joint, true},
	} {
		t.Run(name, func(t *testing.T) {
			declare := func(w *sim.World, g speakers) {
				chosenValue(w, g)
				if c.prepare != nil {
					c.prepare(w, g)
				}
			}
			r := play(t, declare, append(c.first, votes(9, "z", 1, 2, 3, 4, 5)...)...)
			if c.chooses {
				mustViolate(t, r, "chose the value x (ballot 1, with the votes of ")
			} else {
				mustSay(t, r, checkers.Holds, `"one value", for which no key was chosen in two ballots`)
			}
		})
	}
}

func TestQuorumSizeMustBePositive(t *testing.T) {
	declare := func(w *sim.World, g speakers) {
		g.QuorumSize = func(sim.Message, int) int { return 0 }
		chosenValue(w, g)
	}
	mustViolate(t, play(t, declare, votes(1, "x", 2)...), "Group.QuorumSize returns 0 for 5 members: want at least 1")
}

func TestNoQuorumAndNoPairAreNoEvidence(t *testing.T) {
	mustSay(t, play(t, chosenValue, votes(1, "x", 1, 2)...), checkers.Unknown, `the invariant "one value" has examined nothing`)
	mustSay(t, play(t, equalNumbers, line{1, 2, 1}, line{1, 3, 1}), checkers.Unknown, `the invariant "equal numbers" has examined nothing`)
	mustSay(t, play(t, equalNumbers, line{1, 2, 1}, line{2, 3, 1}), checkers.Holds, "")
}

func TestPairsAreCheckedInBothOrders(t *testing.T) {
	declare := func(_ *sim.World, g speakers) {
		invariant.Pairs(g, "no double", func(a, b int) bool { return a != 2*b })
	}
	mustViolate(t, play(t, declare, line{1, 2, 3}, line{1, 2, 5}, line{2, 3, 6}), "\nnow:     6\nearlier: 3")
	mustViolate(t, play(t, declare, line{1, 2, 6}, line{1, 2, 5}, line{2, 3, 3}), "\nnow:     3\nearlier: 6")
}

func TestPairsHaveAWindowAndSaySo(t *testing.T) {
	var lines []line
	for n := range 1002 {
		lines = append(lines, line{1, 2, n})
	}
	neverApart := func(distance int) func(*sim.World, speakers) {
		return func(_ *sim.World, g speakers) {
			invariant.Pairs(g, "near", func(a, b int) bool { return a-b != distance })
		}
	}
	mustViolate(t, play(t, neverApart(1000), lines...), "earlier: 0")
	mustSay(t, play(t, neverApart(1001), lines...), checkers.Holds, `the invariant "near" for two messages that are more than 1,000 messages apart`)
}

func TestPairsDontBlameMemoryThatWasReused(t *testing.T) {
	buffer := []string{"x"}
	declare := func(w *sim.World, g speakers) {
		invariant.Pairs(g, "equal", func(a, b []string) bool { return a[0] == b[0] })
		w.At(time.Second, func() { buffer[0] = "y" }) // long after its message has arrived
	}
	lines := []line{{1, 2, buffer}}
	for range 120 {
		lines = append(lines, line{1, 2, []int{0}})
	}
	lines = append(lines, line{2, 3, []string{"x"}})
	mustSay(t, play(t, declare, lines...), checkers.Holds, `the invariant "equal" for messages whose memory was reused`)
}

func TestOptionalRuleNeedsNoOccasionButMustHold(t *testing.T) {
	optional := func(name string) func(*sim.World, speakers) {
		return func(w *sim.World, g speakers) {
			w.Optional(name)
			uniqueNumber(w, g)
		}
	}
	mustSay(t, play(t, optional("one number")), checkers.Holds, `World.Optional "one number", which no run has reached`)
	mustSay(t, play(t, optional("another rule")), checkers.Unknown, "pass its name to World.Optional")
	mustViolate(t, play(t, optional("one number"), line{1, 2, 1}, line{1, 2, 2}), "gives the key n the value 2")

	reached := judge.FactsOf(play(t, optional("one number"), line{1, 2, 1}, line{1, 2, 1}))
	if notes := reached.Unused(); len(notes) > 0 {
		t.Errorf("a rule that was reached has the notes %q", notes)
	}
}
