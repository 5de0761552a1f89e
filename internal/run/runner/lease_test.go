package runner_test

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/clock"
	"seedbed.example/internal/run/runner"
	"seedbed.example/sim"
)

// A lease is held for a second, until its end on the clock of the server.
type lease struct {
	number int
	end    time.Duration
}

// margin is how much earlier than its end a worker stops to use a lease.
const margin = 20 * time.Millisecond

// leaseWorld has a server that grants one lease at a time, and two workers that use it. They
// measure time with their monotonic clocks or, if wall is set, compare their wall clocks.
func leaseWorld(wall bool) func(w *sim.World) runner.Setup {
	now := func(p *sim.Process) time.Duration {
		if wall {
			return p.Now().Sub(clock.Epoch)
		}
		return p.Elapsed()
	}
	return func(w *sim.World) runner.Setup {
		server := w.Serve("server", func(p *sim.Process) {
			var last lease
			for {
				from, _, err := p.Receive(sim.MaxTime)
				if err != nil {
					return
				}
				answer := lease{}
				if now(p) >= last.end {
					last = lease{last.number + 1, now(p) + time.Second}
					answer = last
				}
				p.Send(from, answer)
			}
		})
		newest := 0 // the newest lease that was used
		for range 2 {
			w.Serve("worker", func(p *sim.Process) {
				for {
					asked := now(p)
					answer, err := p.Call(server, "may I?", 50*time.Millisecond)
					granted, _ := answer.(lease)
					if err != nil || granted.number == 0 {
						p.Sleep(5 * time.Millisecond)
						continue
					}
					end := asked + time.Second
					if wall {
						end = granted.end
					}
					for now(p) < end-margin {
						p.Always("no lease is used after a newer one", granted.number >= newest)
						newest = granted.number
						p.Sleep(time.Millisecond)
					}
				}
			})
		}
		return runner.Setup{Faults: "clock"}
	}
}

// Leases are safe as long as clocks are as good as they assume.
func TestClockFaultsRespectTheirLimits(t *testing.T) {
	for _, c := range []struct {
		wall   bool
		limits runner.Setup
		holds  bool
	}{
		{wall: false, limits: runner.Setup{MaxDrift: 10_000}, holds: true},
		{wall: false, limits: runner.Setup{MaxDrift: 50_000}, holds: false},
		{wall: true, limits: runner.Setup{MaxOffset: margin / 2}, holds: true},
		{wall: true, limits: runner.Setup{MaxOffset: 5 * margin}, holds: false},
	} {
		scenario := runner.New("lease", func(w *sim.World) runner.Setup {
			setup := leaseWorld(c.wall)(w)
			setup.MaxDrift, setup.MaxOffset = c.limits.MaxDrift, c.limits.MaxOffset
			return setup
		})
		violated := 0
		for seed := range uint64(200) {
			result, err := scenario.Run(t.Context(), runner.Config{Seed: seed})
			if err != nil {
				t.Fatal(err)
			}
			if result.Verdict == checkers.Violated {
				violated++
				if c.holds {
					t.Fatalf("%+v, seed %d: %v\n%v", c, seed, result.Violations, result.Plan)
				}
			}
		}
		if !c.holds && violated == 0 {
			t.Errorf("MaxDrift %d, MaxOffset %v: want a violation", c.limits.MaxDrift, c.limits.MaxOffset)
		}
	}
}
