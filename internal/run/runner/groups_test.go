package runner_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A member asks its peers on each request, and answers when a majority has replied.
type member struct {
	env     sim.Env
	peers   func() []sim.NodeID
	client  sim.NodeID
	replies map[sim.NodeID]bool
}

type (
	poll      struct{}
	pollReply struct{}
)

func (m *member) Start(env sim.Env) { m.env = env }

func (m *member) Receive(from sim.NodeID, message sim.Message) {
	switch message.(type) {
	case poll:
		m.env.Send(from, pollReply{})
	case pollReply:
		if m.client == 0 {
			return
		}
		m.replies[from] = true
		if len(m.replies) > len(m.peers())/2 {
			m.env.Send(m.client, pollReply{})
		}
	default:
		m.client, m.replies = from, make(map[sim.NodeID]bool)
		for _, id := range m.peers() {
			m.env.Send(id, poll{})
		}
	}
}

// grouped has seven servers, and a client that needs an answer from each group long after the faults have ended.
func grouped(groups func(w *sim.World) [][]sim.NodeID, change func(*runner.Setup)) *runner.Scenario {
	return runner.New("groups", func(w *sim.World) runner.Setup {
		for i, name := range strings.Fields("a b c d e f router") {
			peers := func() []sim.NodeID {
				return slices.Concat(slices.DeleteFunc(groups(w), func(g []sim.NodeID) bool { return !slices.Contains(g, sim.NodeID(i+1)) })...)
			}
			w.AddNode(name, func() sim.Node { return &member{peers: peers} })
		}
		w.Go("client", func(p *sim.Process) {
			for w.Now() < 3*time.Second {
				_, _ = p.Call(groups(w)[0][0], "ask", 100*time.Millisecond)
				p.Sleep(100 * time.Millisecond)
			}
			for _, group := range groups(w) {
				for i, err := 0, sim.ErrTimeout; err != nil; i++ {
					_, err = p.Call(group[i%len(group)], "ask", 100*time.Millisecond)
				}
			}
		})
		setup := runner.Setup{Span: time.Second, Bound: 5 * time.Second, Groups: func() [][]sim.NodeID { return groups(w) }}
		change(&setup)
		return setup
	})
}

func twoShards(*sim.World) [][]sim.NodeID { return [][]sim.NodeID{{1, 2, 3}, {4, 5, 6}} }

func TestEachGroupKeepsAQuorumAndLosesAMinority(t *testing.T) {
	smallest, damaged := 0, 0
	for seed := range uint64(300) {
		var core []sim.NodeID
		s := grouped(twoShards, func(s *runner.Setup) {
			s.RestDown, s.Heal = true, func(healed []sim.NodeID) { core = healed }
		})
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		if r.Verdict != checkers.Holds || !slices.Contains(core, 7) {
			t.Fatalf("seed %d, core %v: %s%v", seed, core, r.Reason, r.Violations)
		}
		if len(core) == 5 {
			smallest++
		}
		for _, e := range r.Plan {
			disk := faults.DamagedDisk(e.Fault)
			if disk != 0 && slices.Contains(core, disk) {
				t.Fatalf("seed %d: the core %v has the damaged disk of %v", seed, core, disk)
			}
			if disk != 0 {
				damaged++
			}
		}
	}
	if smallest < 100 || damaged < 10 {
		t.Errorf("%d runs had bare quorums, and %d faults damaged a disk", smallest, damaged)
	}
}

func TestSameSystemFailsWithAMajorityOfAllServers(t *testing.T) {
	s := grouped(twoShards, func(s *runner.Setup) { s.RestDown, s.Groups = true, nil })
	for seed := range uint64(100) {
		if mustRun(t, s, runner.Config{Seed: seed, Mixed: true}).Verdict == checkers.Violated {
			return
		}
	}
	t.Error("no run has left a group without its quorum, so the other test shows nothing")
}

func TestGroupThatChangesAfterTheFaultsGetsItsQuorum(t *testing.T) {
	moving := func(w *sim.World) [][]sim.NodeID {
		if w.Now() < 2*time.Second {
			return twoShards(w)
		}
		return [][]sim.NodeID{{1, 4, 7}, {2, 5}}
	}
	grown := 0
	for seed := range uint64(200) {
		heals := 0
		s := grouped(moving, func(s *runner.Setup) {
			s.RestDown, s.Heal = true, func([]sim.NodeID) { heals++ }
		})
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		if r.Verdict != checkers.Holds {
			t.Fatalf("seed %d: %s%v", seed, r.Reason, r.Violations)
		}
		if heals > 1 {
			grown++
		}
	}
	if grown < 20 {
		t.Errorf("the core has grown in only %d runs", grown)
	}
}

func TestServerThatHasLeftItsGroupNeedNotBeHealed(t *testing.T) {
	for name, test := range map[string]struct {
		later   [][]sim.NodeID
		mayLack []sim.NodeID // of the servers that are in no group by then
	}{
		"a member is removed":    {[][]sim.NodeID{{1, 2}, {4, 5, 6}}, []sim.NodeID{3}},
		"a group can't be asked": {[][]sim.NodeID{{4, 5, 6}}, nil},
	} {
		groups := func(w *sim.World) [][]sim.NodeID {
			if w.Now() < 500*time.Millisecond {
				return twoShards(w)
			}
			return test.later
		}
		var lacked []sim.NodeID
		for seed := range uint64(40) {
			s := grouped(groups, func(s *runner.Setup) {
				s.Heal = func(core []sim.NodeID) {
					for id := sim.NodeID(1); id <= 7; id++ {
						if !slices.Contains(core, id) && !slices.Contains(slices.Concat(test.later...), id) && !slices.Contains(lacked, id) {
							lacked = append(lacked, id)
						}
					}
				}
			})
			mustRun(t, s, runner.Config{Seed: seed, Plan: faults.Plan{}})
		}
		if !slices.Equal(lacked, test.mayLack) {
			t.Errorf("%s: cores have lacked %v, want %v", name, lacked, test.mayLack)
		}
	}
}

func TestWrongGroupsAreRefused(t *testing.T) {
	for want, groups := range map[string][][]sim.NodeID{"want servers from 1 to 7": {{1, 8}}, "returns no group": nil} {
		s := grouped(twoShards, func(s *runner.Setup) { s.Groups = func() [][]sim.NodeID { return groups } })
		_, err := s.Run(t.Context(), runner.Config{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
