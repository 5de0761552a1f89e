//go:build linux && (amd64 || arm64)

package sim

import (
	"runtime"

	"seedbed.example/internal/base/friend"
	"seedbed.example/internal/guest/linux"
)

// passCall is [actor.announce] for a system call.
func (p *linuxProgram) passCall(k *linux.Kernel, call *linux.Call) *friend.Pass {
	server, operation := p.operationOf(k, call)
	if server == nil {
		return nil
	}
	return p.announce(server, operation)
}

// observeCall is [actor.observe] for a system call.
func (p *linuxProgram) observeCall(k *linux.Kernel, call *linux.Call) {
	server, operation := p.operationOf(k, call)
	if server == nil {
		return
	}
	bytes := 0
	if operation.Operation == "send" {
		bytes = len(call.Written())
	}
	p.observe(server, operation, bytes)
}

// operationOf describes a system call, and returns the node whose operation it is. That is nil if no fault could be aimed at it.
func (p *linuxProgram) operationOf(k *linux.Kernel, call *linux.Call) (*actor, friend.Pass) {
	o := k.Operation(call)
	server, otherEnd := p.actor, o.Peer
	switch {
	case o.Name == "":
		return nil, friend.Pass{}
	case p.client != 0 && o.Name == "send" && o.Peer != 0:
		server, o.Name = p.world.actor(NodeID(o.Peer)), "request"
		otherEnd = int(p.id)
	}
	var where func() (in, exact string)
	reach := reachOf(o.Offset, o.Length)
	if remote, ok := call.Remote.(interface{ Stack() []runtime.Frame }); ok {
		where = calledFrom(remote.Stack, reach)
	} else {
		where = p.world.passing.locations.where(reach)
	}
	answers := o.Name == "send" && p.world.actor(NodeID(o.Peer)).client != 0
	return server, friend.Pass{Operation: o.Name, Where: where, Answers: answers, OtherEnd: otherEnd}
}

// delayStart lets a call that has succeeded take time, if the program is starting slowly.
func (p *linuxProgram) delayStart(call *linux.Call) {
	what := ""
	switch call.Name() {
	case "openat":
		what = "open " + call.Description()
	case "bind":
		what = "bind a socket"
	default:
		return
	}
	delay := p.startDelay(what)
	if delay > 0 {
		p.Sleep(delay)
	}
}
