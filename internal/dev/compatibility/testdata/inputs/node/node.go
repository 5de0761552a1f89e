// Package node has something that vet finds, and a call that it cannot follow.
package node

import (
	"time"

	"seedbed.example/sim"
)

type Store interface{ Get() }

type Node struct {
	began time.Time
	store Store
}

func (n *Node) Start(sim.Env) {
	n.began = time.Now()
	n.store.Get()
}
