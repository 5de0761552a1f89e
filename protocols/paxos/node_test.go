package paxos

import (
	"testing"
	"time"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
)

// A single has one real server, number 1 of three. The test plays the other two.
type single struct {
	*cluster
	peers [4]*peer // by number
}

// A peer records what it receives.
type peer struct {
	env      sim.Env
	received []sim.Message
}

func (p *peer) Start(env sim.Env)                   { p.env = env }
func (p *peer) Receive(_ sim.NodeID, m sim.Message) { p.received = append(p.received, m) }

func newSingle(rules *Rules) *single {
	s := &single{cluster: newCluster(sim.NewWorld(sim.Options{}), 0, nil)}
	s.AddNode("node 1", func() sim.Node {
		return New(Options{Servers: []sim.NodeID{1, 2, 3}, Rules: rules, CatchUp: time.Hour})
	})
	for id := 2; id <= 3; id++ {
		s.peers[id] = &peer{}
		s.AddNode("peer", func() sim.Node { return s.peers[id] })
	}
	s.RunFor(0)
	return s
}

// send sends m to the server as if from a peer, and returns the messages that
// the peer receives within 2 ms.
func (s *single) send(from int, m sim.Message) []sim.Message {
	p := s.peers[from]
	p.received = nil
	p.env.Send(1, m)
	s.RunFor(2 * time.Millisecond)
	return p.received
}

// The acceptor crashes after each step, and keeps its promises.
func TestAcceptorAnswersAccordingToItsPromise(t *testing.T) {
	s := newSingle(nil)
	defer s.Close()
	messages := func(m ...sim.Message) []sim.Message { return m }
	for _, step := range []struct {
		send sim.Message
		want sim.Message
	}{
		{&Prepare{"a", Ballot{2, 2}}, &Promise{"a", Ballot{2, 2}, Proposal{}}},
		{&Prepare{"a", Ballot{2, 2}}, &Promise{"a", Ballot{2, 2}, Proposal{}}}, // the first answer may be lost
		{&Prepare{"a", Ballot{1, 2}}, &Nack{"a", Ballot{1, 2}, Ballot{2, 2}}},
		{&Accept{"a", Ballot{1, 2}, "x"}, &Nack{"a", Ballot{1, 2}, Ballot{2, 2}}},
		{&Accept{"a", Ballot{2, 2}, "x"}, &Accepted{"a", Ballot{2, 2}}},
		{&Accept{"a", Ballot{2, 2}, "x"}, &Accepted{"a", Ballot{2, 2}}},
		{&Prepare{"a", Ballot{2, 3}}, &Promise{"a", Ballot{2, 3}, Proposal{Ballot{2, 2}, "x"}}},
		{&Prepare{"a", Ballot{3, 2}}, &Promise{"a", Ballot{3, 2}, Proposal{Ballot{2, 2}, "x"}}},
		{&Accept{"a", Ballot{4, 2}, "y"}, &Accepted{"a", Ballot{4, 2}}}, // without a Prepare
		{&Accept{"a", Ballot{3, 2}, "x"}, &Nack{"a", Ballot{3, 2}, Ballot{4, 2}}},
		{&Prepare{"b", Ballot{1, 2}}, &Promise{"b", Ballot{1, 2}, Proposal{}}}, // another decree
		{&Prepare{"a", Ballot{5, 2}}, &Promise{"a", Ballot{5, 2}, Proposal{Ballot{4, 2}, "y"}}},
	} {
		expect(t, step.send.(interface{ String() string }).String(), s.send(2, step.send), messages(step.want))
		s.Disk(1).SetConditions(protocoltest.LoseUnsynced)
		s.Crash(1)
		s.Restart(1)
	}
	s.send(3, &Chosen{"a", "y"})
	expect(t, "Prepare after the value is chosen", s.send(2, &Prepare{"a", Ballot{9, 2}}), messages(&Chosen{"a", "y"}))
	expect(t, "Accept after the value is chosen", s.send(2, &Accept{"a", Ballot{9, 2}, "y"}), messages(&Chosen{"a", "y"}))
}

// The server's own acceptor has accepted "x" in ballot 1.2, and another one
// reports a second proposal.
func TestProposerProposesValueOfHighestBallot(t *testing.T) {
	for _, test := range []struct {
		reported Proposal
		want     string
	}{
		{Proposal{}, "x"},
		{Proposal{Ballot{1, 1}, "y"}, "x"},
		{Proposal{Ballot{1, 3}, "y"}, "y"},
	} {
		s := newSingle(nil)
		s.send(2, &Accept{"a", Ballot{1, 2}, "x"})
		s.ask(1, &Propose{"a", "own"}, nil)
		n := s.Node(1).(*Node).decree("a")
		s.RunWhile(func() bool { return n.ballot != Ballot{2, 1} || n.answers.Len() == 0 }, time.Second)
		s.send(2, &Promise{"a", n.ballot, test.reported})
		expect(t, "proposed value", n.value, test.want)
		s.Close()
	}
}

// Some promises of a ballot may be older than a read that arrives during it.
// They do not prove that no value has been chosen since.
func TestReadDoesNotUseEarlierBallot(t *testing.T) {
	wrong := Correct()
	wrong.MayAnswerNone = func(uint64, uint64) bool { return true }
	for _, test := range []struct {
		rules *Rules
		want  []string // answered at the end of the first ballot
	}{{nil, []string{"first"}}, {wrong, []string{"first", "second"}}} {
		s := newSingle(test.rules)
		var answered []string
		s.ask(1, &Read{"a"}, func(*Reply) { answered = append(answered, "first") })
		s.RunFor(3 * time.Millisecond)
		s.ask(1, &Read{"a"}, func(*Reply) { answered = append(answered, "second") })
		s.RunFor(3 * time.Millisecond)
		s.send(2, &Promise{"a", Ballot{1, 1}, Proposal{}})
		expect(t, "answered reads", answered, test.want)
		s.Close()
	}

	s := newSingle(nil)
	defer s.Close()
	var second *Reply
	s.ask(1, &Read{"a"}, nil)
	s.RunFor(3 * time.Millisecond)
	s.ask(1, &Read{"a"}, func(m *Reply) { second = m })
	s.RunFor(3 * time.Millisecond)
	s.send(2, &Promise{"a", Ballot{1, 1}, Proposal{}})
	s.send(3, &Promise{"a", Ballot{2, 1}, Proposal{Ballot{1, 3}, "x"}}) // of the next ballot
	s.send(3, &Accepted{"a", Ballot{2, 1}})
	s.RunFor(3 * time.Millisecond)
	expect(t, "the second read", second, &Reply{Chosen: true, Value: "x"})
}

func TestProposerIgnoresAnswersToOtherBallotsAndPhases(t *testing.T) {
	s := newSingle(nil)
	defer s.Close()
	n := func() *decree { return s.Node(1).(*Node).decree("a") }
	s.ask(1, &Propose{"a", "x"}, nil)
	s.RunFor(2 * time.Millisecond)
	for _, m := range []sim.Message{
		&Promise{"a", Ballot{1, 2}, Proposal{}}, &Accepted{"a", Ballot{1, 1}}, &Nack{"a", Ballot{1, 2}, Ballot{7, 2}}, &Promise{"b", Ballot{1, 1}, Proposal{}},
	} {
		s.send(2, m)
		expect(t, "phase", n().phase, preparing)
		expect(t, "answers", n().answers.Len(), 1) // its own
	}
	s.send(2, &Promise{"a", Ballot{1, 1}, Proposal{}})
	expect(t, "phase", n().phase, accepting)
	s.send(3, &Promise{"a", Ballot{1, 1}, Proposal{Ballot{1, 2}, "late"}})
	expect(t, "value", n().value, "x")
	expect(t, "answers", n().answers.Len(), 1)
	s.send(3, &Accepted{"a", Ballot{1, 1}})
	expect(t, "chosen", n().chosen, true)
}

func TestRestartedProposerBeginsHigherBallot(t *testing.T) {
	s := newSingle(nil)
	defer s.Close()
	s.Disk(1).SetConditions(protocoltest.LoseUnsynced)
	for round := uint64(1); round <= 3; round++ {
		s.ask(1, &Propose{"a", "x"}, nil)
		s.RunFor(2 * time.Millisecond)
		expect(t, "ballot", s.Node(1).(*Node).decree("a").ballot, Ballot{round, 1})
		s.Crash(1)
		s.Restart(1)
	}
}
