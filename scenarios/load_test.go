package scenarios_test

import (
	"testing"
	"time"

	"seedbed.example/checkers"
	"seedbed.example/network"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/faults"
)

// crowdWorld has ten clients that each send a put at once, to a server that answers at once. Messages take 1 ms.
func crowdWorld(w *sim.World) scenarios.Setup {
	w.Network().SetLatency(network.Constant(time.Millisecond))
	server := w.Serve("server", func(p *sim.Process) {
		for {
			from, _, _ := p.Receive(time.Hour)
			p.Send(from, done{})
		}
	})
	return scenarios.Setup{Faults: "calm", Workload: scenarios.Workload{Clients: 10, Client: func(c *scenarios.Client) {
		op := c.Invoke("put")
		if _, err := c.Call(server, put{}, time.Second); err != nil {
			op.Unknown()
			return
		}
		op.OK("done")
	}}}
}

func TestLoadMakesQueues(t *testing.T) {
	const ms = time.Millisecond
	for name, test := range map[string]struct {
		limit       func(w *sim.World)
		first, last time.Duration // of the answers
		answers     int
	}{
		"no cost":      {func(*sim.World) {}, 2 * ms, 2 * ms, 10},
		"cost":         {func(w *sim.World) { w.SetCost(1, 5*ms) }, 7 * ms, 52 * ms, 10},
		"another kind": {func(w *sim.World) { w.SetCost(1, 5*ms, "done") }, 2 * ms, 2 * ms, 10},
		"a later call": {func(w *sim.World) { w.SetCost(1, 5*ms); w.SetCost(1, ms, "put") }, 3 * ms, 12 * ms, 10},
		"a fault adds to it": {func(w *sim.World) {
			w.SetCost(1, 5*ms)
			faults.Inject(w, w.Servers(), faults.Plan{{At: ms / 2, For: ms, Fault: faults.Slow{Node: 1, PerEvent: faults.Duration(20 * ms)}}})
		}, 27 * ms, 72 * ms, 10},
		"a crash interrupts it": {func(w *sim.World) { w.SetCost(1, 5*ms); w.CrashAt(13*ms, 1) }, 7 * ms, 12 * ms, 2},
		"bandwidth": {func(w *sim.World) { // each link has its own
			w.Network().Impose(network.Condition{From: []int{1}, Bandwidth: 128_000})
		}, 3 * ms, 3 * ms, 10},
	} {
		r := runWithBudget(t, func(w *sim.World) scenarios.Setup {
			setup := crowdWorld(w)
			test.limit(w)
			return setup
		}, "msgs/op", 100)
		var answers []time.Duration
		for _, op := range r.World.History().Operations() {
			if op.Output != nil {
				answers = append(answers, op.Return)
			}
		}
		if r.Verdict != checkers.Holds || len(answers) != test.answers || answers[0] != test.first || answers[len(answers)-1] != test.last {
			t.Errorf("%s: %s, answers at %v; want %d from %v to %v", name, r.Verdict, answers, test.answers, test.first, test.last)
		}
	}
}
