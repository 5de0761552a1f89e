package election

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/internal/teach/course/wrongclocks"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
	"seedbed.example/simtest"
)

func TestWorlds(t *testing.T) {
	everything := []string{"delay", "reorder", "clog", "crash", "point", "crashloop", "isolate", "oneway", "partition", "loss", "duplicate"}
	for _, world := range []struct {
		name   string
		faults []string
	}{
		{"servers start one after the other", nil},
		{"the leader crashes", nil},
		{"late messages", []string{"delay", "reorder", "clog"}},
		{"power failures", []string{"crash", "point", "crashloop"}},
		{"servers are cut off", []string{"isolate", "oneway", "partition"}},
		{"everything", everything},
	} {
		t.Run(world.name, func(t *testing.T) {
			simtest.Run(t, 2000, func(w *sim.World) scenarios.Setup {
				s := setup(w, world.faults)
				if world.name == "servers start one after the other" {
					led := false
					w.AfterEach(func() { led = led || worldHasLeader(w) })
					w.At(2*time.Second, func() {
						if !led {
							w.Violate("election", "no leader", "all servers are up, and none has led after 2s")
						}
					})
				}
				if world.name == "the leader crashes" {
					w.At(time.Second, func() {
						for _, id := range w.Servers() {
							if server, up := w.Node(id).(*Server); up && server.leads {
								w.Crash(id)
							}
						}
					})
				}
				return s
			})
		})
	}
	t.Run("a server is alone", func(t *testing.T) {
		simtest.Run(t, 100, func(w *sim.World) scenarios.Setup {
			servers := []sim.NodeID{1, 2, 3}
			alone := servers[choice.NewStream(w.Choices(), "world", "alone").N(3)]
			for _, id := range servers {
				w.AddNode(fmt.Sprint("server ", id), func() sim.Node { return &Server{Servers: servers} })
			}
			faults.Inject(w, servers, faults.Plan{{Fault: faults.Isolate{Node: alone}}})
			w.AfterEach(func() {
				if s, up := w.Node(alone).(*Server); up && s.leads {
					w.Violate("election", "no majority", "server %d leads term %d, although no other server can have "+
						"voted for it", alone, s.term)
				}
			})
			return scenarios.Setup{Faults: "calm"}
		})
	})
	t.Run("a server is left alone later", func(t *testing.T) { simtest.Run(t, 300, leftAloneWorld) })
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

// leftAloneWorld cuts a server off after it has taken part in elections. It may go on leading its term, but no later one.
func leftAloneWorld(w *sim.World) scenarios.Setup {
	w.Network().SetLatency(network.Constant(time.Millisecond))
	servers := []sim.NodeID{1, 2, 3}
	for _, id := range servers {
		w.AddNode(fmt.Sprint("server ", id), func() sim.Node { return &Server{Servers: servers} })
	}
	draw := choice.NewStream(w.Choices(), "world", "alone")
	alone := servers[draw.N(3)]
	other := servers[draw.N(3)]

	// The first outage deposes a leader, so that the server can have been one before it is a candidate again.
	const cutAt = 3 * time.Second
	faults.Inject(w, servers, faults.Plan{
		{At: time.Second, For: time.Second, Fault: faults.Isolate{Node: other}},
		{At: cutAt, Fault: faults.Isolate{Node: alone}},
	})
	lastTerm := 0 // for which it can have got a vote
	w.AfterEach(func() {
		s, up := w.Node(alone).(*Server)
		switch {
		case !up:
		case w.Now() < cutAt+100*time.Millisecond: // votes may still be on their way
			lastTerm = s.term
		case s.leads && s.term > lastTerm:
			w.Violate("election", "no majority", "server %d leads term %d, although it has been cut off since term %d, "+
				"so no other server can have voted for it", alone, s.term, lastTerm)
		}
	})
	return scenarios.Setup{Faults: "calm", Span: cutAt + 2*time.Second}
}

func worldHasLeader(w *sim.World) bool {
	for _, id := range w.Servers() {
		if s, up := w.Node(id).(*Server); up && s.leads {
			return true
		}
	}
	return false
}

// setup adds servers that start one after the other. After the faults, two of them are up and must elect a leader.
func setup(w *sim.World, kinds []string) scenarios.Setup {
	slow := w.BaseDisk() // so that the power often fails before a vote is saved
	slow.SyncLatency.Min = 5 * time.Millisecond
	w.SetBaseDisk(slow)
	w.Network().SetLatency(network.Constant(time.Millisecond))
	servers := []sim.NodeID{1, 2, 3}
	for _, id := range servers {
		w.AddNode(fmt.Sprint("server ", id), func() sim.Node { return &Server{Servers: servers} })
		if id > 1 {
			w.Crash(id)
			w.At(time.Duration(id)*30*time.Millisecond, func() { w.Restart(id) })
		}
	}
	j := &judge{world: w, leaders: make(map[int]sim.NodeID), began: make(map[sim.NodeID]start)}
	w.AfterEach(j.check)
	s := scenarios.Setup{
		Faults: "chaos", Without: faults.KindsExcept(kinds...), Span: 3 * time.Second, Core: 2, RestDown: true,
		Heal: func([]sim.NodeID) { w.At(w.Now()+10*time.Second, j.noLeader) },
		Done: func() bool { return j.leader != 0 && w.Now()-j.since > time.Second },
	}
	if kinds == nil {
		s.Faults = "calm"
	} else if kinds[0] == "delay" {
		w.Network().SetLatency(network.Exponential(time.Millisecond, 40*time.Millisecond))
	}
	return s
}

// A judge checks that no term has two leaders.
type judge struct {
	world   *sim.World
	leaders map[int]sim.NodeID   // by term
	began   map[sim.NodeID]start // the latest term of each server
	leader  sim.NodeID           // the one that all servers agree on, or 0
	since   time.Duration        // when that changed
}

// A start is when a server began a term.
type start struct {
	term int
	at   time.Duration
}

// check is called after each event.
func (j *judge) check() {
	leader, latest, leading := sim.NodeID(0), 0, 0
	for _, id := range j.world.Servers() {
		s, up := j.world.Node(id).(*Server)
		if !up {
			continue
		}
		if s.term != j.began[id].term {
			j.began[id] = start{s.term, j.world.Now()}
		}
		latest = max(latest, s.term)
		if s.leads {
			if other := j.leaders[s.term]; other != 0 && other != id {
				j.world.Violate("election", "two leaders", "server %d leads term %d, which server %d has led already", id, s.term, other)
			}
			j.leaders[s.term] = id
			leader, leading = id, leading+1
		}
	}
	if leading != 1 || j.began[leader].term != latest {
		leader = 0
	}
	if leader != j.leader {
		j.leader, j.since = leader, j.world.Now()
	}
}

// noLeader reports that the servers don't agree on a leader.
func (j *judge) noLeader() {
	report := "10s after the last fault the servers still don't agree on a leader:"
	for _, id := range j.world.Servers() {
		if s, up := j.world.Node(id).(*Server); up {
			does := "follows"
			if s.leads {
				does = "leads"
			}
			report += fmt.Sprintf("\nserver %d %s, in term %d since %v", id, does, s.term, j.began[id].at)
		}
	}
	j.world.Violate("election", "no leader", "%s", report)
}
