package log

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/teach/course/wrongclocks"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
	everything := []string{"delay", "reorder", "clog", "crash", "point", "crashloop", "isolate", "oneway", "partition", "loss", "duplicate"}
	for _, world := range []struct {
		name   string
		faults []string
	}{
		{"no fault", nil},
		{"power failures", []string{"crash", "point", "crashloop"}},
		{"a server is gone", nil},
		{"late messages", []string{"delay", "reorder", "clog"}},
		{"servers are cut off", []string{"isolate", "partition", "oneway"}},
		{"figure 8", nil},
		{"figure 8 with a new entry", nil},
		{"everything", everything},
	} {
		t.Run(world.name, func(t *testing.T) {
			seeds := simtest.Seeds(1500)
			if world.faults == nil {
				seeds = 200
			}
			simtest.Run(t, seeds, func(w *sim.World) scenarios.Setup {
				s := setup(w, world.faults)
				if world.name == "a server is gone" {
					s.Span, s.Core, s.RestDown = time.Millisecond, 2, true // any of them, from the beginning
				}
				if strings.HasPrefix(world.name, "figure 8") {
					s.Workload.Client = func(c *scenarios.Client) { figure8(w, c, world.name != "figure 8") }
					s.Workload.Clients, s.Span = 1, 4*time.Second
				}
				return s
			})
		})
	}
	t.Run("a server is gone after the logs differ", func(t *testing.T) { simtest.Run(t, 100, divergedWorld) })
	t.Run("faults at the worst moments", func(t *testing.T) {
		simtest.Run(t, 500, func(w *sim.World) scenarios.Setup {
			s := setup(w, everything)
			s.Faults = "mix"
			return s
		})
	})
	t.Run("all wall clocks are wrong", func(t *testing.T) {
		simtest.Run(t, 200, func(w *sim.World) scenarios.Setup {
			return wrongclocks.WithWrongClocks(w, setup(w, everything))
		})
	})
}

// setup adds three servers, and clients that add values.
func setup(w *sim.World, kinds []string) scenarios.Setup {
	w.Network().SetLatency(network.Constant(time.Millisecond))
	servers := []sim.NodeID{1, 2, 3}
	for _, id := range servers {
		w.AddNode(fmt.Sprint("server ", id), func() sim.Node { return &Server{Servers: servers} })
	}
	var committed []Entry // by any server, at any time
	w.AfterEach(func() {
		for _, id := range servers {
			s, up := w.Node(id).(*Server)
			if !up {
				continue
			}
			for i, e := range s.Log[:min(s.committed, len(s.Log))] {
				if i == len(committed) {
					committed = append(committed, e)
					lacks := func(other sim.NodeID) bool {
						o, up := w.Node(other).(*Server)
						return other == id || up && (len(o.Log) <= i || o.Log[i] != e)
					}
					if lacks(1) && lacks(2) && lacks(3) {
						w.ViolateAbout(e.Value, "log", "one copy", "server %d commits %v, which no other server has", id, e)
					}
				}
				if e != committed[i] {
					w.ViolateAbout(committed[i].Value, "log", "lost entry", "%v was committed as entry %d, and server %d has %v there", committed[i], i+1, id, e)
				}
			}
			if s.committed > len(s.Log) {
				w.ViolateAbout(committed[len(s.Log)].Value, "log", "lost entry", "%v was committed as entry %d, and server %d has no such entry any more", committed[len(s.Log)], len(s.Log)+1, id)
			}
		}
	})
	s := scenarios.Setup{
		Faults: "chaos", Without: faults.KindsExcept(kinds...), Span: 2 * time.Second, Core: 3, Bound: 10 * time.Second,
		Workload: scenarios.Workload{Clients: 2, Operations: 12, Client: func(c *scenarios.Client) { use(w, c) }},
	}
	if kinds == nil {
		s.Faults = "calm"
	}
	return s
}

// Status describes the server if clients still wait at the end.
func (s *Server) Status() string {
	does := "follows"
	if s.leads {
		does = "leads"
	}
	return fmt.Sprintf("%s in term %d, has %d entries, %d committed", does, s.Term, len(s.Log), s.committed)
}

// A client adds values.
type client struct {
	*scenarios.Client
	servers []sim.NodeID // the first one is asked first
}

// use adds values, and one more when the faults have ended.
func use(w *sim.World, process *scenarios.Client) {
	c := &client{process, slices.Clone(w.Servers())}
	value := rune('a' + 12*(c.Number-1))
	c.Each(func(i int) { c.add(value + rune(i)) })
	c.AwaitHeal()
	c.insist(w, value+11, 10*time.Second)
}

// insist adds a value again and again, until it is committed. Refusals count as progress for the check of liveness, so
// it has a limit of its own.
func (c *client) insist(w *sim.World, letter rune, limit time.Duration) {
	for began := w.Now(); !c.add(letter); c.Sleep(50 * time.Millisecond) {
		if w.Now()-began > limit {
			report := fmt.Sprintf("client %d has tried to add %c for %v, and it is not committed", c.Number, letter, limit)
			for _, id := range w.Servers() {
				if s, up := w.Node(id).(*Server); up {
					report += fmt.Sprintf("\nserver %d: %s", id, s.Status())
				}
			}
			w.Violate("liveness", "", "%s", report)
			return
		}
	}
}

// add asks the servers one after the other to add a value, until one does not refuse. It reports whether the value is committed.
func (c *client) add(letter rune) bool {
	m := add{string(letter)}
	op := c.Invoke(m)
	for range c.servers {
		answer, err := c.Call(c.servers[0], m, 200*time.Millisecond)
		if answer == (added{}) {
			op.OK(nil)
			return true
		}
		c.servers = append(c.servers[1:], c.servers[0])
		if err != nil {
			op.Unknown()
			return false
		}
	}
	op.Failed()
	return false
}

// figure8 does what figure 8 of the paper shows. The second leader is elected while the first one is isolated, and the other way round, so each adds
// an entry that only it has. Then the first one copies its entry to another server, and the second one leads again.
// With newEntry, the first one also has an entry of its new term by then, which it can't copy.
func figure8(w *sim.World, process *scenarios.Client, newEntry bool) {
	c := &client{process, slices.Clone(w.Servers())}
	// separate isolates the latest leader for a second, and lets it add a value meanwhile.
	separate := func(value string) {
		leader := c.awaitLeader(w, 0)
		faults.Inject(w, w.Servers(), faults.Plan{{At: w.Now(), For: time.Second, Fault: faults.Isolate{Node: leader}}})
		if value != "" {
			c.Send(leader, add{value})
		}
		const lastMoment = 150 * time.Millisecond // the others have elected a leader long before
		c.Sleep(time.Second - lastMoment)
		if newEntry && value == "b" {
			c.addAlone(w, lastMoment)
			return
		}
		c.Sleep(lastMoment)
	}
	separate("a")
	separate("b")
	separate("")
	c.AwaitHeal()
	c.insist(w, 'c', 10*time.Second)
}

// addAlone gives the leader an entry that it can't send to anybody, and then lets it hear that the others have its
// older entries. It returns after a time.
func (c *client) addAlone(w *sim.World, lasts time.Duration) {
	const heartbeat = 60 * time.Millisecond // one is sent and answered in this time
	leader := latestLeader(w)
	if leader == 0 {
		c.Sleep(lasts)
		return
	}
	var plan faults.Plan
	for _, id := range w.Servers() {
		if id == leader {
			continue
		}
		held := faults.Clog{From: id, To: leader}
		cut := faults.OneWay{From: []sim.NodeID{leader}, To: []sim.NodeID{id}}
		plan = append(plan, faults.Entry{At: w.Now(), For: 2 * heartbeat, Fault: held})
		plan = append(plan, faults.Entry{At: w.Now() + heartbeat, For: lasts, Fault: cut})
	}
	faults.Inject(w, w.Servers(), plan)
	c.Sleep(heartbeat)
	c.Send(leader, add{"d"})
	c.Sleep(lasts - heartbeat)
}

// divergedWorld leaves two servers, of which one has the longer log and the other one the later entry. They can only go on
// if one of them votes for the other.
func divergedWorld(w *sim.World) scenarios.Setup {
	s := setup(w, nil)
	var gone sim.NodeID
	s.Heal = func([]sim.NodeID) {
		if gone != 0 {
			w.Crash(gone) // it stays down
		}
	}
	s.Workload.Clients = 1
	s.Bound = 30 * time.Second // more than the client insists
	s.Workload.Client = func(process *scenarios.Client) {
		c := &client{process, slices.Clone(w.Servers())}
		first := c.awaitLeader(w, 0)
		faults.Inject(w, w.Servers(), faults.Plan{{At: w.Now(), For: time.Second, Fault: faults.Isolate{Node: first}}})
		c.Send(first, add{"a"})
		c.Send(first, add{"b"})

		second := c.awaitLeader(w, first)
		c.Send(second, add{"c"})
		c.Sleep(20 * time.Millisecond) // the third server stores it
		gone = second
		w.Crash(gone)

		// The server that can't win may have the shorter timeouts, and each of its elections makes the other one wait
		// again. So even the right rule can take dozens of terms.
		c.AwaitHeal()
		c.insist(w, 'd', 20*time.Second)
	}
	return s
}

// awaitLeader waits until the latest term has a leader other than a former one, and returns it.
func (c *client) awaitLeader(w *sim.World, former sim.NodeID) (leader sim.NodeID) {
	for ; leader == 0 || leader == former; c.Sleep(time.Millisecond) {
		leader = latestLeader(w)
	}
	return leader
}

// latestLeader returns the leader of the latest term, or 0.
func latestLeader(w *sim.World) (leader sim.NodeID) {
	term := 0
	for _, id := range w.Servers() {
		s, up := w.Node(id).(*Server)
		if !up {
			continue
		}
		if s.Term > term {
			leader, term = 0, s.Term
		}
		if s.leads && s.Term == term {
			leader = id
		}
	}
	return leader
}
