package limits

import (
	"math/rand"
	"sync"
	_ "unsafe" // for go:linkname
)

//go:linkname raftRand go.etcd.io/etcd/raft/v3.globalRand
var raftRand *struct {
	sync.Mutex
	rand *rand.Rand
}

// reseedRaft gives a machine its own election timeouts. Raft 3.5 seeds their generator when its package is
// initialized, so all machines would have copies of it, and their votes could split for ever.
func reseedRaft() {
	raftRand.Lock()
	defer raftRand.Unlock()
	raftRand.rand = rand.New(rand.NewSource(rand.Int63()))
}
