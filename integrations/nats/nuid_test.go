package nats

import (
	"sync"
	_ "unsafe" // for go:linkname

	"github.com/nats-io/nuid"
)

// newUniqueNames gives a program its own names of inboxes, consumers and Raft groups. The package nuid draws their prefix when it is
// initialized, which happens once for all simulated programs. With equal names, two streams can share a Raft group.
func newUniqueNames() { globalNUID.RandomizePrefix() }

//go:linkname globalNUID github.com/nats-io/nuid.globalNUID
var globalNUID *struct {
	sync.Mutex
	*nuid.NUID
}
