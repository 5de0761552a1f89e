package runner_test

import (
	"time"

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
