//go:build linux && (amd64 || arm64)

package sim

import (
	"runtime"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/linux"
)

// passCall is [actor.pass] for a system call.
func (p *linuxProgram) passCall(call *linux.Call) *friend.Pass {
	o := p.kernel.Operation(call)
	server := p.actor
	switch {
	case o.Name == "":
		return nil
	case p.client != 0 && o.Name == "send" && o.Peer != 0:
		server, o.Name = p.world.actor(NodeID(o.Peer)), "request"
	}
	stack := ownStack
	if remote, ok := call.Remote.(interface{ Stack() []runtime.Frame }); ok {
		stack = remote.Stack
	}
	return p.pass(server, o.Name, calledFrom(stack, reachOf(o.Offset, o.Length)))
}
