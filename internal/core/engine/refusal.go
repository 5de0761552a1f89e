package engine

import (
	"errors"
	"time"

	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/simnet"
)

// ErrRefused is returned by [Process.Call] if the process of the server is down. The request has not been handled, and never
// will be.
var ErrRefused = errors.New("connection refused")

// RefuseCalls says whether a call to a server that is down is refused from now on. Otherwise it times out.
func (w *World) RefuseCalls(refuse bool) { w.refusesCalls = refuse }

// A handshake is the attempt to connect to a server, and the answer of its host.
type handshake struct{}

// shortestRefusal lets time advance for a client that retries without a pause, also on a network without latency.
const shortestRefusal = 100 * time.Microsecond

// awaitRefusal is a call that fails to connect. The request is never sent, so no copy of it can reach a later start of the
// server.
func (p *Process) awaitRefusal(server *Actor, timeout time.Duration) error {
	a := p.actor
	a.Enter()
	a.CrashIfDue()
	if a.world.trace != nil {
		a.NoteEffect(faultkind.Refuse, "calls "+server.Name+", which is down")
	}
	roundTrip, answered := a.roundTrip(server)
	if !answered || roundTrip >= timeout {
		p.alarm.Reset(timeout)
		p.Park("Call", server.id)
		return ErrTimeout
	}
	p.alarm.Reset(max(roundTrip, shortestRefusal))
	p.Park(RefusalWait, server.id)
	return ErrRefused
}

// roundTrip lets the network decide how long a handshake takes. It reports false if either direction loses it.
func (a *Actor) roundTrip(server *Actor) (took time.Duration, answered bool) {
	kind := a.world.kinds.of(handshake{})
	for _, link := range [...][2]NodeID{{a.id, server.id}, {server.id, a.id}} {
		var d simnet.Delivery
		a.world.network.Transmit(a.LocalNow(), int(link[0]), int(link[1]), kind.Network, DefaultMessageSize, simnet.Fate{}, &d)
		if d.Copies == 0 || d.Corruption != 0 {
			return 0, false
		}
		took += d.Delay[0]
	}
	return took, true
}
