package faults_test

import (
	"fmt"
	"log"
	"strings"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/sim/faults"
)

// A plan crashes a server for one second. The client asks once a second.
func ExampleInject() {
	w := sim.NewWorld(sim.Options{Choices: choice.Seed(1)})
	defer w.Close()
	server := w.Serve("echo", func(p *sim.Process) {
		for {
			from, m, err := p.Receive(sim.MaxTime)
			if err != nil {
				return
			}
			p.Send(from, m)
		}
	})
	faults.Inject(w, w.Servers(), faults.Plan{
		{At: 500 * time.Millisecond, For: time.Second, Fault: faults.Crash{Nodes: []sim.NodeID{server}}},
	})
	w.Go("client", func(p *sim.Process) {
		for range 3 {
			fmt.Println(p.Call(server, "hello", 100*time.Millisecond))
			p.Sleep(time.Second)
		}
	})
	w.RunFor(time.Minute)
	// Output:
	// hello <nil>
	// <nil> timed out
	// hello <nil>
}

// A plan is read from JSON, and checked against the cluster that it is meant for.
func ExampleReadPlan() {
	plan, err := faults.ReadPlan(strings.NewReader(`[
		{"at": "1s", "for": "500ms", "fault": "loss", "rate": "20%"},
		{"at": "2s", "for": "1s", "fault": "pause", "node": 3}
	]`))
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(plan)
	fmt.Println(plan.Check(faults.Shape{Nodes: 2}))
	// Output:
	// at 1s, for 500ms: drop 20% of messages
	// at 2s, for 1s: pause node 3
	// plan entry 2 (pause): node: 3: want 1 to 2
}
