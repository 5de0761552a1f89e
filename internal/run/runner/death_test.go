package runner_test

import (
	"slices"
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/internal/run/faults"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A mutexServer gives its lock to one client at a time, for a lease unless that is 0.
type mutexServer struct {
	env   sim.Env
	lease time.Duration

	holder mutexRequest
	until  time.Duration
	ended  []mutexRequest
}

type mutexRequest struct {
	Client, Operation int
	Unlock            bool
}

func (s *mutexServer) Start(env sim.Env) { s.env = env }

func (s *mutexServer) Receive(from sim.NodeID, m sim.Message) {
	request := m.(mutexRequest)
	unlocks := request.Unlock
	request.Unlock = false
	if unlocks {
		s.ended = append(s.ended, request)
	}
	if slices.Contains(s.ended, s.holder) || s.lease > 0 && s.env.Elapsed() > s.until {
		s.holder = mutexRequest{}
	}
	if s.holder.Client == 0 && !slices.Contains(s.ended, request) {
		s.holder, s.until = request, s.env.Elapsed()+s.lease
	}
	s.env.Send(from, unlocks || s.holder == request)
}

// insist repeats a request until its answer is true.
func insist(c *runner.Client, m sim.Message) {
	for {
		answer, _ := c.Call(1, m, 200*time.Millisecond)
		if answer == true {
			return
		}
		c.Sleep(200 * time.Millisecond)
	}
}

// mutexClients returns a world whose clients take the lock in each operation.
func mutexClients(lease time.Duration, complete func(s *runner.Setup, operation func(*runner.Client, int))) *runner.Scenario {
	return runner.New("mutex", func(w *sim.World) runner.Setup {
		server := w.AddNode("mutex", func() sim.Node { return &mutexServer{lease: lease} })
		operation := func(c *runner.Client, i int) {
			insist(c, mutexRequest{Client: c.Number, Operation: i})
			insist(c, mutexRequest{Client: c.Number, Operation: i, Unlock: true})
		}
		setup := runner.Setup{Reliable: []sim.NodeID{server}, Span: 5 * time.Second, Workload: runner.Workload{Operations: 12}}
		setup.Workload.Client = func(c *runner.Client) { c.Each(func(i int) { operation(c, i) }) }
		if complete != nil {
			complete(&setup, operation)
		}
		return setup
	})
}

// searchDeaths makes some runs, and counts those in which a client has died, and those that fail.
func searchDeaths(t *testing.T, s *runner.Scenario) (deaths int, failed []*runner.Result) {
	for seed := range uint64(150) {
		r := mustRun(t, s, runner.Config{Seed: seed, Mixed: true})
		isDeath := func(e faults.Entry) bool { return faults.KindOf(e.Fault) == "clientdeath" }
		if slices.ContainsFunc(r.Plan, isDeath) {
			deaths++
		}
		if r.Verdict != checkers.Holds {
			failed = append(failed, r)
		}
	}
	return deaths, failed
}

func TestWhatADeadClientHoldsMustExpire(t *testing.T) {
	_, failed := searchDeaths(t, mutexClients(0, nil))
	if len(failed) == 0 || failed[0].Verdict != checkers.Violated || failed[0].Violations[0].Checker != "liveness" {
		t.Errorf("a lock without a lease has the failures %v, want a lack of liveness", failed)
	}
	deaths, failed := searchDeaths(t, mutexClients(time.Minute, nil))
	if deaths == 0 || len(failed) > 0 {
		t.Errorf("with a lease of a minute, %d runs fail, and %d have a death", len(failed), deaths)
	}
	deaths, failed = searchDeaths(t, mutexClients(0, func(s *runner.Setup, _ func(*runner.Client, int)) {
		s.Without = []string{"clientdeath"}
	}))
	if deaths > 0 || len(failed) > 0 {
		t.Errorf("without that kind, %d runs fail, and %d have a death", len(failed), deaths)
	}
}

func TestDeadClientStillPassesBarriersAndCounts(t *testing.T) {
	deaths, failed := searchDeaths(t, mutexClients(time.Second, func(s *runner.Setup, operation func(*runner.Client, int)) {
		finished, operations := 0, 0
		s.Workload.Client = func(c *runner.Client) {
			c.Each(func(i int) {
				operations++
				operation(c, i)
				operations--
			})
			finished++
			for finished < 3 {
				c.Sleep(time.Second)
			}
			c.Always("each operation has ended", operations == 0)
		}
	}))
	if deaths == 0 || len(failed) > 0 {
		t.Errorf("%d runs fail, and %d have a death", len(failed), deaths)
	}
}

func TestClientsThatWaitForEachOtherInTheirOperationsAreNotBlamed(t *testing.T) {
	_, failed := searchDeaths(t, mutexClients(time.Second, func(s *runner.Setup, operation func(*runner.Client, int)) {
		var done [4]int // clients that have carried out each operation
		s.Workload.Client = func(c *runner.Client) {
			c.Each(func(i int) {
				operation(c, i)
				done[i]++
				for done[i] < 3 {
					c.Sleep(200 * time.Millisecond)
				}
			})
		}
	}))
	if len(failed) > 0 {
		t.Errorf("%d runs fail, the first with %v", len(failed), failed[0].Violations)
	}
}
