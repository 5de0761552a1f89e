package invariant_test

import (
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/invariant"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
)

// Only a and b have what the leader commits.
func TestMajorityDuringAChangeOfMembers(t *testing.T) {
	for name, c := range map[string]struct {
		sets  [][]sim.NodeID
		words string
	}{
		"a server joins":             {[][]sim.NodeID{{1, 2, 3}, {1, 2, 3, 4}}, ""},
		"joint, with both quorums":   {[][]sim.NodeID{{1, 2, 3}, {1, 2, 5}}, ""},
		"joint, without the new one": {[][]sim.NodeID{{1, 2, 3}, {1, 4, 5}}, "at most 1 of the 3 members (a, d, e) keep"},
		"joint, without the old one": {[][]sim.NodeID{{2, 3, 4}, {1, 2, 5}}, "at most 1 of the 3 members (b, c, d) keep"},
		"no change":                  {[][]sim.NodeID{{1, 2, 3, 4}, {4, 3, 2, 1}}, "at most 2 of the 4 members"},
	} {
		t.Run(name, func(t *testing.T) {
			s := scenarios.New("members", func(w *sim.World) scenarios.Setup {
				for _, name := range []string{"a", "b", "c", "d", "e"} {
					w.AddNode(name, func() sim.Node { return &server{all: []sim.NodeID{1, 2}} })
				}
				g := invariant.Of[*server](w)
				g.Quorums = func(sim.Message, *server) [][]sim.NodeID { return c.sets }
				majority(w, g)
				w.Go("client", func(p *sim.Process) { _, _ = p.Call(1, raise{}, time.Second) })
				return scenarios.Setup{}
			})
			r := run(t, runner.Unwrap(s), noFaults)
			if c.words == "" {
				mustHold(t, r)
			} else {
				mustViolate(t, r, c.words)
			}
		})
	}
}

// An oldServer is a release with another type.
type oldServer struct{ server }

// upgrading has the servers a, b and c, of which some are upgraded at first. The leader a sends to the peers.
func upgrading(t *testing.T, flaw bug, declare declaration, peers []sim.NodeID, upgraded ...sim.NodeID) *runner.Result {
	s := scenarios.New("upgrade", func(w *sim.World) scenarios.Setup {
		all := append([]sim.NodeID{1}, peers...)
		messages := []sim.Message{raise{}, store{}, stored{}, committed{}}
		for _, name := range []string{"a", "b", "c"} {
			w.AddVersions(name,
				sim.Version{New: func() sim.Node { return &oldServer{server{all: all}} }, Messages: messages},
				sim.Version{New: func() sim.Node { return &server{bug: flaw, all: all} }, Messages: messages})
		}
		declare(w, invariant.Of[*server](w))
		w.Go("client", func(p *sim.Process) {
			p.Sleep(time.Second)
			_, _ = p.Call(1, raise{}, time.Second)
		})
		return scenarios.Setup{}
	})
	upgrade := faults.Upgrade{Nodes: upgraded, Version: 1, Every: faults.Duration(100 * time.Millisecond), Grace: 1}
	return run(t, runner.Unwrap(s), runner.Config{Plan: faults.Plan{{At: time.Millisecond, Fault: upgrade}}})
}

func TestSecondNodeHasTheVersionOfItsServer(t *testing.T) {
	peers := []sim.NodeID{2, 3}
	mustHold(t, upgrading(t, bug{}, durable, peers, 2))
	mustViolate(t, upgrading(t, bug{noSync: true}, durable, peers, 2), "b sends stored, but it would restart without")
}

func TestServerWithAnotherVersionIsStillAMember(t *testing.T) {
	mustHold(t, upgrading(t, bug{}, majority, []sim.NodeID{3}, 1, 2))
}

// A proxy is a server of another program.
type proxy struct{}

func (proxy) Start(sim.Env)                   {}
func (proxy) Receive(sim.NodeID, sim.Message) {}

// The leader a tells nobody. A member that runs another version may know what a has promised, but a proxy can't.
func TestOnlyVersionsWithTheTypeOfTheGroupMakeAMember(t *testing.T) {
	member := func() sim.Node { return &server{bug: bug{noQuorum: true}, all: []sim.NodeID{1}} }
	withThird := func(first, second func() sim.Node) *runner.Result {
		s := scenarios.New("third", func(w *sim.World) scenarios.Setup {
			w.AddNode("a", member)
			w.AddNode("b", member)
			messages := []sim.Message{raise{}}
			w.AddVersions("c", sim.Version{New: first, Messages: messages}, sim.Version{New: second, Messages: messages})
			majority(w, invariant.Of[*server](w))
			w.Go("client", func(p *sim.Process) { _, _ = p.Call(1, raise{}, time.Second) })
			return scenarios.Setup{}
		})
		return run(t, runner.Unwrap(s), runner.Config{Plan: faults.Plan{}})
	}
	other := func() sim.Node { return proxy{} }
	mustViolate(t, withThird(other, other), "a sends committed")
	mustHold(t, withThird(other, member))
}
