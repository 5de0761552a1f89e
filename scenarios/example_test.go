package scenarios_test

import (
	"context"
	"fmt"
	"log"
	"time"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// memoryRegister keeps its value in memory, and so loses it in a crash.
type memoryRegister struct {
	env   sim.Env
	value history.Output
}

func (r *memoryRegister) Start(env sim.Env) { r.env = env }

func (r *memoryRegister) Receive(from sim.NodeID, m sim.Message) {
	if in := m.(history.Input); in.F == history.Write {
		r.value = history.Output{Value: in.Value, Found: true}
		r.env.Send(from, history.Output{})
	} else {
		r.env.Send(from, r.value)
	}
}

// A register without a disk is linearizable until its server crashes.
func Example() {
	scenario := scenarios.New("register", func(w *sim.World) scenarios.Setup {
		server := w.AddNode("server", func() sim.Node { return &memoryRegister{} })
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: scenarios.Server(server, 50*time.Millisecond)},
			Check:    scenarios.Linearizable(w, "register"),
		}
	})
	for _, profile := range []string{"calm", "crash"} {
		config := scenarios.Config{Seed: 0, Parameters: map[string]string{"faults": profile}}
		result, err := scenario.Run(context.Background(), config)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Printf("%s: %v\n", profile, result.Verdict)
	}
	// Output:
	// calm: holds
	// crash: violated
}

// A scenario can have parameters of its own. Each run can set them, within their range.
func ExampleScenario() {
	scenario := &scenarios.Scenario{
		ID:         "cluster",
		Parameters: []scenarios.Parameter{scenarios.Int("replicas", "number of servers", 3, 1, 7)},
		Build: func(w *sim.World, values scenarios.Values, _ string) scenarios.Setup {
			for i := range values.Int("replicas") {
				w.AddNode(fmt.Sprint("replica ", i+1), func() sim.Node { return &memoryRegister{} })
			}
			return scenarios.Setup{Faults: "calm"}
		},
	}
	for _, parameters := range []map[string]string{nil, {"replicas": "5"}, {"replicas": "9"}} {
		if result, err := scenario.Run(context.Background(), scenarios.Config{Parameters: parameters}); err != nil {
			fmt.Println(err)
		} else {
			fmt.Println(result.Servers, "servers")
		}
	}
	// Output:
	// 3 servers
	// 5 servers
	// parameter replicas: "9": want a number from 1 to 7
}
