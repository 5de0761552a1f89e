//go:build linux && (amd64 || arm64)

package linux

import (
	"net/netip"
	"path"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/realcode/tcp"
)

// An Observer learns what a program needs of its machine and of the network. It has no effect on the program.
type Observer interface {
	// Listens is called when a TCP socket begins to listen.
	Listens(at netip.AddrPort)
	// Dials is called when the program begins to connect. The node has that address; it is 0 if none has.
	Dials(to netip.AddrPort, node int)
	// Sends and Receives are called for each segment, also for those that stay inside the machine.
	Sends(s *tcp.Segment)
	Receives(s *tcp.Segment)
	// LacksName is called when the name server does not know a name.
	LacksName(name string)
	// LacksFile is called when a call fails because an absolute path leads nowhere. Creates says that the call would
	// have made the file, so it is a directory above that is missing.
	LacksFile(path string, creates bool)
}

// SetObserver gives the process an observer.
func (k *Kernel) SetObserver(o Observer) { k.observer = o }

// A lookup is a path as a call has given it.
type lookup struct {
	start *simdisk.Inode // nil if there is no lookup
	path  string
}

// observeMissingFile is called when a call has failed with ENOENT.
func (k *Kernel) observeMissingFile(c *Call) {
	if k.observer == nil || k.lookup.start == nil {
		return
	}
	name := k.lookup.path
	if !path.IsAbs(name) {
		name = path.Join(pathOf(k.lookup.start), name)
	}
	if k.installation != nil && !k.mayNeed(path.Clean(name)) {
		return
	}
	operation := k.Operation(c).Name
	if operation != opkind.Remove { // programs remove what an earlier start may have left
		k.observer.LacksFile(path.Clean(name), operation == opkind.Create)
	}
}

func (k *Kernel) observeDial(to netip.AddrPort) {
	switch {
	case k.observer == nil:
	case k.isLocal(to.Addr()):
		k.observer.Dials(to, k.node)
	default:
		k.observer.Dials(to, k.nodeAt(to.Addr()))
	}
}
