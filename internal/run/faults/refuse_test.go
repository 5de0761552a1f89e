package faults_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// callCrashedServer calls a server that is down from 1s to 2s, and reports whether the server has ever got the request.
func callCrashedServer(at, latency time.Duration, plan faults.Plan, c network.Condition) (took time.Duration, handled bool, err error) {
	w := sim.NewWorld(sim.Options{})
	defer w.Close()
	w.Network().SetLatency(network.Constant(latency))
	w.Network().Impose(c)
	server := w.Serve("server", func(p *sim.Process) {
		for {
			from, m, _ := p.Receive(sim.MaxTime)
			handled = true
			p.Send(from, m)
		}
	})
	w.Go("client", func(p *sim.Process) {
		p.Sleep(at)
		_, err = p.Call(server, "hello", 100*time.Millisecond)
		took = p.Elapsed() - at
	})
	crash := faults.Entry{At: time.Second, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{server}}}
	faults.Inject(w, []sim.NodeID{server}, append(slices.Clone(plan), crash))
	w.RunFor(5 * time.Second)
	return took, handled, err
}

func TestRefuse(t *testing.T) {
	const ms, down = time.Millisecond, 1500 * time.Millisecond
	refuse := faults.Plan{{Fault: faults.Refuse{}}}
	for name, test := range map[string]struct {
		at, latency time.Duration
		plan        faults.Plan
		condition   network.Condition
		want        error
		takes       time.Duration
	}{
		"a round trip":      {down, 5 * ms, refuse, network.Condition{}, sim.ErrRefused, 10 * ms},
		"no latency":        {down, 0, refuse, network.Condition{}, sim.ErrRefused, 100 * time.Microsecond},
		"before a restart":  {1999 * ms, 5 * ms, refuse, network.Condition{}, sim.ErrRefused, 10 * ms},
		"a slow link":       {down, 60 * ms, refuse, network.Condition{}, sim.ErrTimeout, 100 * ms},
		"no way there":      {down, 5 * ms, refuse, network.Condition{To: []int{1}, Cut: true}, sim.ErrTimeout, 100 * ms},
		"no way back":       {down, 5 * ms, refuse, network.Condition{From: []int{1}, Cut: true}, sim.ErrTimeout, 100 * ms},
		"without the fault": {down, 5 * ms, nil, network.Condition{}, sim.ErrTimeout, 100 * ms},
		"after the fault":   {down, 5 * ms, faults.Plan{{For: ms, Fault: faults.Refuse{}}}, network.Condition{}, sim.ErrTimeout, 100 * ms},
		"a server is up":    {500 * ms, 5 * ms, refuse, network.Condition{}, nil, 10 * ms},
	} {
		took, handled, err := callCrashedServer(test.at, test.latency, test.plan, test.condition)
		if !errors.Is(err, test.want) || took != test.takes || handled != (test.want == nil) {
			t.Errorf("%s: got %v after %v, handled: %t; want %v after %v", name, err, took, handled, test.want, test.takes)
		}
	}
}

func TestMixRefusesCallsInSomeRuns(t *testing.T) {
	mix, _ := faults.FindProfile("mix")
	for _, without := range [][]string{nil, {"refuse"}, {"crash"}} {
		shape := faults.Shape{Nodes: 3, Span: 5 * time.Second, Without: without}
		refusing := 0
		for seed := range choice.Seed(200) {
			plan := mix.Allowance(shape).Complete(mix.Draw(seed, shape), seed)
			if slices.Contains(plan, faults.Entry{Fault: faults.Refuse{}}) {
				refusing++
			}
		}
		if (refusing > 0) != (without == nil) {
			t.Errorf("without %v, %d of 200 plans refuse calls", without, refusing)
		}
	}
}
