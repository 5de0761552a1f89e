package chain

import (
	"seedbed.example/sim"
	"users.example/store"
)

type node struct{ store *store.Store }

func (n *node) Start(env sim.Env) {
	n.store.Load()    // want `store.Store.Load leads to store.Store.read \(users.example/store/store.go:16\): time.Now uses the real clock`
	store.Open("wal") // want `store.Open .*os.Open accesses the real system`
}

func (n *node) Receive(from sim.NodeID, m sim.Message) {
	n.pick(m.(map[string]int))
	_ = store.Keys(nil)
	_ = store.Stamp()
	n.store.Put("a", "b")
	//seedbed:allow at boot the file is the same for all seeds
	store.Open("table")
}

func (n *node) pick(m map[string]int) {
	_ = store.Any(m) // want `store.Any \(users.example/store/store.go:21\): range over map m: .* \(called from chain.node.Receive\)`
	n.put(m)
}

func (n *node) put(m map[string]int) {
	for k := range m { // want `range over map m`
		n.store.Put(k, "")
	}
}

func driver() { store.Open("report") }
