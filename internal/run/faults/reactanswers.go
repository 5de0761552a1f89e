package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// These reactions strike when an operation of a client has succeeded. That shows which server leads, and that it has just
// promised something. It needs no types of message and no timers, so it is the same for nodes and for real code.

// atAnswers calls strike after each operation that succeeds, with the server from which its client has last heard. The
// occasion is nil unless the choices want a strike now.
func (r *rule) atAnswers(strike func(o *occasion, server sim.NodeID, now time.Duration)) (heal func()) {
	w, draw := r.in.world, r.newDraw("")
	heardFrom := make(map[sim.NodeID]sim.NodeID) // by client; only looked up
	return w.Intercept(engine.Delivered|engine.Returned, engine.InterceptorFunc(func(e engine.Event) bool {
		if e.Actor.Client == 0 {
			return false
		}
		if e.Kind == engine.Delivered {
			if !watch.IsForKernel(e.Packet.Message) {
				heardFrom[e.Actor.ID()] = e.Packet.From.Node()
			}
			return false
		}
		server := heardFrom[e.Actor.ID()]
		if e.Value.(*engine.Result).Outcome != history.OK || !has(r.Nodes, server) {
			return false
		}
		r.fitLengths()
		strike(r.occasionBy(draw), server, e.Actor.LocalNow())
		return false
	}))
}

// deposeLeaders is the reaction "depose". The server that has answered is cut off until another one answers, so the fault is
// as long as an election takes, whatever the timeouts are. The old leader then comes back with what it alone has accepted.
func (r *rule) deposeLeaders() (heal func()) {
	var cutOff []sim.NodeID // nil while no cut lasts
	var until time.Duration // when the cut ends if nobody takes over
	return r.atAnswers(func(o *occasion, server sim.NodeID, now time.Duration) {
		if cutOff != nil && now < until {
			if !has(cutOff, server) && r.endCutAt(soon(now)) {
				cutOff = nil
			}
			return
		}
		if o == nil {
			return
		}
		few, rest := o.minority(server)
		if len(rest) == 0 {
			return
		}
		// A leader that can still send disturbs the election, and one that can still hear goes on serving its clients.
		cuts := []Fault{Partition{Groups: [][]sim.NodeID{few, rest}}, OneWay{few, rest}, OneWay{rest, few}}
		cut := cuts[max(o.dice.roll(6)-3, 0)]
		cutOff, until = few, now+time.Duration(r.Lasts)
		r.replaceCut(Entry{soon(now), time.Duration(r.Lasts), cut})
	})
}

// blackOut is the reaction "blackout". All servers lose their power together, so none can restore for the others what it has
// acknowledged without a sync. The server that has answered is the likeliest to have synced, so it comes back last.
func (r *rule) blackOut() (heal func()) {
	var sparedUntil time.Duration
	return r.atAnswers(func(o *occasion, server sim.NodeID, now time.Duration) {
		if o == nil || now < sparedUntil {
			return
		}
		length, lateness := o.length(), time.Duration(r.Lately)
		sparedUntil = now + length + lateness
		r.strikeAt(Entry{soon(now), length, Crash{slices.Clone(r.Nodes)}})
		if len(r.Nodes) > 2 { // otherwise the other one is no majority
			r.strikeAt(Entry{soon(now), length + lateness, Crash{[]sim.NodeID{server}}})
		}
	})
}
