package globals

import "seedbed.example/sim"

var (
	runs  int
	cache = map[string]int{}
	last  struct{ name string }
)

type node struct{ count int }

func (n *node) Start(env sim.Env) {
	runs++                // want `assignment to package variable runs: its value is kept between runs; use a field`
	cache["key"] = 1      // want `package variable cache`
	last.name, _ = "a", 0 // want `package variable last`

	n.count = runs
	local := cache["key"]
	local++
}

func (n *node) Receive(from sim.NodeID, m sim.Message) {}

func reset() { runs = 0 }
