//go:build linux && (amd64 || arm64)

package host

import (
	"runtime"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/realcode/linux"
)

// passCall is [engine.Actor.Announce] for a system call.
func (p *linuxProgram) passCall(k *linux.Kernel, call *linux.Call) *engine.Operation {
	server, operation := p.operationOf(k, call)
	if server == nil {
		return nil
	}
	return p.Announce(server.Actor, operation)
}

// observeCall tells the observers of a system call.
func (p *linuxProgram) observeCall(k *linux.Kernel, call *linux.Call) {
	server, operation := p.operationOf(k, call)
	if server == nil || server.Client != 0 {
		return
	}
	operation.Node, operation.Now = int(server.ID()), p.LocalNow()
	if operation.Op == opkind.Send {
		operation.Bytes = len(call.Written())
	}
	p.host.Tell(engine.Event{Kind: engine.SystemCall, Actor: server.Actor, Operation: &operation})
}

// operationOf describes a system call, and returns the node whose operation it is. That is nil if no fault could be aimed at it.
func (p *linuxProgram) operationOf(k *linux.Kernel, call *linux.Call) (*actor, engine.Operation) {
	o := k.Operation(call)
	server, otherEnd := p.actor, o.Peer
	switch {
	case o.Name == "", p.IsBeside(), o.Peer != 0 && p.host.actor(engine.NodeID(o.Peer)).IsBeside(): // a probe is no client
		return nil, engine.Operation{}
	case p.Client != 0 && o.Name == opkind.Send && o.Peer != 0:
		server, o.Name = p.host.actor(engine.NodeID(o.Peer)), opkind.Request
		otherEnd = int(p.ID())
	}
	var where func() (in, exact string)
	reach := engine.ReachOf(o.Offset, o.Length)
	if remote, ok := call.Remote.(interface{ Stack() []runtime.Frame }); ok {
		where = engine.CalledFrom(remote.Stack, reach)
	} else {
		where = p.host.locations.Where(int(reach))
	}
	answers := o.Name == opkind.Send && p.host.actor(engine.NodeID(o.Peer)).Client != 0
	return server, engine.Operation{Op: o.Name, Where: where, Answers: answers, OtherEnd: otherEnd}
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
