package cli

import (
	"time"

	"seedbed.example/protocols/mistake"
	"seedbed.example/scenarios"
	"seedbed.example/scenarios/builtin"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/storage"
)

// depotScenarios adds a scenario that is very different from Raft: it has two servers
// with their own names, one of them a process and the other a state machine, the
// model of a register, and only the common parameters.
func depotScenarios() []*scenarios.Scenario {
	return append(builtin.All(), scenarios.New("careless", carelessWorld), &scenarios.Scenario{
		ID:         "depot",
		Summary:    "a ledger that copies its value to another server before it answers",
		Model:      "register",
		Checkers:   []string{"linearizability", "liveness"},
		Parameters: []scenarios.Parameter{scenarios.Nodes(2, 2, 2), scenarios.Faults("crash")},
		Mistakes:   depotMistakes().Mistakes(),
		Build:      buildDepot,
	})
}

// carelessWorld has a client that changes a message which is still on its way.
func carelessWorld(w *sim.World) scenarios.Setup {
	server := w.Serve("server", func(p *sim.Process) { p.Sleep(sim.MaxTime) })
	w.Go("client", func(p *sim.Process) {
		list := []int{1}
		p.Send(server, list)
		list[0]++
	})
	return scenarios.Setup{Faults: "calm"}
}

// depotRules are the rules of the ledger.
type depotRules struct {
	durable bool          // write each value to disk before answering
	timeout time.Duration // for an answer of the copy, before a retry
}

func depotMistakes() mistake.List[depotRules] {
	return mistake.List[depotRules]{
		{
			ID: "depot.notDurable", Summary: "the ledger stores the value in memory only", Source: "this test", FoundBy: []string{"linearizability"},
			Plant: func(r *depotRules) { r.durable = false },
		},
		{
			ID: "depot.noTimeout", Summary: "the ledger never retries a request to the copy", Source: "this test", FoundBy: []string{"liveness"},
			Plant: func(r *depotRules) { r.timeout = sim.MaxTime },
		},
	}
}

func buildDepot(w *sim.World, _ scenarios.Values, planted string) scenarios.Setup {
	rules := &depotRules{durable: true, timeout: 20 * time.Millisecond}
	depotMistakes().Plant(planted, rules)
	ledger := w.Serve("ledger", func(p *sim.Process) { runLedger(p, rules) })
	w.AddNode("copy", func() sim.Node { return &copyServer{} })
	return scenarios.Setup{
		Workload: scenarios.Workload{Store: scenarios.Server(ledger, 50*time.Millisecond), Clients: 2, Operations: 40},
		Kinds:    []string{"copyOrder", "copied"}, Points: []string{"stored, not copied yet"}, Core: 2,
		Span: 2 * time.Second, Bound: 10 * time.Second, Check: scenarios.Linearizable(w, "register"),
	}
}

type (
	copyOrder struct{ Value string }
	copied    struct{}
)

// runLedger answers reads and writes, one after the other.
func runLedger(p *sim.Process, rules *depotRules) {
	value := ""
	if file, err := p.Disk().Open("value"); err == nil {
		stored, _ := storage.ReadAll(file)
		value = string(stored)
	}
	p.Role("keeper of %q", value)
	for {
		from, m, err := p.Receive(sim.MaxTime)
		if err != nil {
			return
		}
		request := m.(history.Input)
		if request.F == history.Read {
			p.Send(from, history.Output{Value: value, Found: value != ""})
			continue
		}
		value = request.Value
		if rules.durable {
			if _, err := storage.ReplaceFile(p.Disk(), "value", []byte(value)); err != nil {
				p.Halt(err)
			}
		}
		p.Point("stored, not copied yet")
		for {
			if _, err := p.Call(2, copyOrder{value}, rules.timeout); err == nil {
				break
			}
		}
		p.Send(from, history.Output{})
	}
}

// copyServer stores a copy of the value.
type copyServer struct {
	env   sim.Env
	value string
}

func (c *copyServer) Start(env sim.Env) { c.env = env }

func (c *copyServer) Receive(from sim.NodeID, m sim.Message) {
	c.value = m.(copyOrder).Value
	c.env.Send(from, copied{})
}
