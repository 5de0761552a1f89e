//go:build long || slow

package faults_test

import (
	"errors"
	"math/bits"
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/dev/slow"
	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A worker sends a message to all other servers, and syncs its disk, every 20 ms. It halts if
// that fails.
type worker struct {
	env     sim.Env
	servers int
}

type report struct{}

func (s *worker) Start(env sim.Env) {
	s.env = env
	s.work()
}

func (s *worker) work() {
	file, err := s.env.Disk().Create("file")
	if err == nil {
		err = errors.Join(file.Sync(), s.env.Disk().SyncDir())
	}
	if err != nil {
		s.env.Halt(err)
	}
	for i := range s.servers {
		s.env.Send(sim.NodeID(i+1), report{})
	}
	s.env.After(20*time.Millisecond, s.work)
}

func (s *worker) Receive(sim.NodeID, sim.Message) {}

// A census finds how many servers are up, running and reach each other.
type census struct {
	world  *sim.World
	paused map[sim.NodeID]bool
	read   int // events of the trace
	least  int // over the whole run
}

func (c *census) take() {
	w, servers := c.world, c.world.Servers()
	for _, e := range w.Trace().Events[c.read:] {
		if e.Node != 0 && slices.Contains([]string{"pause", "resume", "crash", "kill", "halt"}, e.Name) {
			c.paused[e.Node] = e.Name == "pause"
		}
	}
	c.read = len(w.Trace().Events)
	most := 0
	for group := range uint(1) << len(servers) {
		if bits.OnesCount(group) > most && c.together(servers, group) {
			most = bits.OnesCount(group)
		}
	}
	c.least = min(c.least, most)
}

// together reports whether all servers of a group, a set of bits, are up and reach each other.
func (c *census) together(servers []sim.NodeID, group uint) bool {
	for i, a := range servers {
		if group>>i&1 == 0 {
			continue
		}
		if !c.world.Up(a) || c.paused[a] {
			return false
		}
		for j, b := range servers {
			if group>>j&1 == 1 && a != b {
				if ok, _ := (*engine.World)(c.world).Network().Arrives(int(a), int(b), 0); !ok {
					return false
				}
			}
		}
	}
	return true
}

// leastTogether runs servers with the faults that a profile draws, and returns how many of them
// at least were up, running and reached each other after each event.
func leastTogether(profile faults.Profile, seed choice.Seed, shape faults.Shape) int {
	plan := slices.DeleteFunc(profile.Draw(seed, shape), func(e faults.Entry) bool {
		kind := faults.KindOf(e.Fault) // a busy server goes down early in the engine, but not in virtual time
		return kind == "slow" || kind == "diskslow"
	})
	w := sim.NewWorld(sim.Options{Choices: seed, Record: true})
	defer w.Close()
	for range shape.Nodes {
		w.AddNode("server", func() sim.Node { return &worker{servers: shape.Nodes} })
	}
	w.RunFor(0)
	faults.Inject(w, w.Servers(), plan)
	c := &census{world: w, paused: make(map[sim.NodeID]bool), least: shape.Nodes}
	w.AfterEach(c.take)
	w.RunFor(shape.Span)
	return c.least
}

// It also finds runs in which as many servers are away as may be, and runs that exceed the
// limit if there is none.
func TestAtMostMaxDownServersAreAway(t *testing.T) {
	for _, id := range []string{"crash", "network", "disk", "swarm", "chaos"} {
		profile, _ := faults.FindProfile(faults.ProfileID(id))
		t.Run(id, func(t *testing.T) {
			t.Parallel()
			seeds := slow.Or(50, 150)
			reached, exceeded := 0, 0
			for seed := range choice.Seed(seeds) {
				shape := faults.Shape{Nodes: 3 + int(seed)%3, Span: time.Second, Kinds: []string{"report"}}
				limited := shape
				limited.MaxDown = 1 + int(seed)%(shape.Nodes-1)
				away := shape.Nodes - leastTogether(profile, seed, limited)
				if away > limited.MaxDown {
					t.Fatalf("seed %d: %d of %d servers are away, want at most %d\n%v", seed, away, shape.Nodes, limited.MaxDown, profile.Draw(seed, limited))
				}
				if away == limited.MaxDown {
					reached++
				}
				if shape.Nodes-leastTogether(profile, seed, shape) > limited.MaxDown {
					exceeded++
				}
			}
			if min(reached, exceeded) < seeds/4 {
				t.Errorf("of %d runs, %d reach the limit, and %d exceed it if there is none", seeds, reached, exceeded)
			}
		})
	}
}

func TestCheckRejectsPlansBeyondTheLimits(t *testing.T) {
	shape := faults.Shape{Nodes: 5, Span: 5 * time.Second, MaxDown: 1, MaxDrift: 200, MaxOffset: time.Second}
	for _, c := range []struct{ plan, want string }{
		{`{"at":"1s","fault":"crash","nodes":[1]},{"at":"2s","fault":"pause","node":1}`, ""},
		{`{"at":"1s","for":"1s","fault":"crash","nodes":[1]},{"at":"2.1s","fault":"pause","node":2}`, ""},
		{`{"at":"1s","for":"1s","fault":"crash","nodes":[1]},{"at":"2s","fault":"pause","node":2}`, "entry 2 (pause): at 2s it may leave nodes 1, 2 down, paused or partitioned from the others: want at most 1 (MaxDown)"},
		{`{"at":"2s","fault":"pause","node":2},{"at":"1s","fault":"crash","nodes":[1]}`, "entry 1 (pause): at 2s it may leave nodes 1, 2 "},
		{`{"at":"1s","fault":"partition","groups":[[1,2],[3,4,5]]}`, "entry 1 (partition): at 1s it may leave nodes 1, 2 "},
		{`{"at":"1s","for":"1s","fault":"clockdrift","node":1,"ppm":200},{"at":"3s","fault":"clockdrift","node":1,"ppm":-200}`, ""},
		{`{"at":"1s","fault":"clockdrift","node":1,"ppm":200},{"at":"3s","fault":"clockdrift","node":2,"ppm":200}`, ""},
		{`{"at":"1s","fault":"clockdrift","node":1,"ppm":100},{"at":"3s","fault":"clockdrift","node":1,"ppm":101}`, "entry 2 (clockdrift): at 3s the clocks of node 1 may drift by 201 ppm: want at most 200 (MaxDrift)"},
		{`{"at":"1s","for":"1s","fault":"clockjump","node":1,"by":"1s"},{"at":"3s","for":"1s","fault":"clockfreeze","node":1}`, ""},
		{`{"at":"1s","fault":"clockjump","node":1,"by":"-600ms"},{"at":"3s","for":"600ms","fault":"clockfreeze","node":1}`, "entry 2 (clockfreeze): at 3s the wall clock of node 1 may be wrong by 1.2s: want at most 1s (MaxOffset)"},
	} {
		plan, err := faults.ReadPlan(strings.NewReader("[" + c.plan + "]"))
		if err != nil {
			t.Fatal(err)
		}
		err = plan.Check(shape)
		if (err != nil) != (c.want != "") || err != nil && !strings.HasPrefix(err.Error(), "plan "+c.want) {
			t.Errorf("%v\ngot error %v, want %q", plan, err, c.want)
		}
	}
}
