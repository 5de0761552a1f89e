package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A wall clock that is set back shows the same readings again. That matters only for the few readings that a server has used,
// as for an ID or a version, and a jump of a random size hardly ever lands on one. A server reads its clock when something
// wakes it. So the reaction "rewind" lets the clock show at one such event exactly what it has shown at an earlier one.

// withRewinds adds that reaction to some plans.
func (a *Allowance) withRewinds(plan Plan, source choice.Source) Plan {
	const oneIn = 12
	d := &draw{Stream: choice.NewStream(source, "plan", "rewinds"), shape: a.shape}
	if d.N(oneIn) < oneIn-1 || a.shape.MaxOffset > 0 || !a.permits(faultkind.React) || !a.permitsReaction(ThenRewind) {
		return plan
	}
	f := d.reactToAll(ThenRewind, OnAll)
	f.Rate, f.Lately, f.Lasts = 50*choice.Percent, d.partOfSpan(64), min(d.partOfSpan(4), Duration(time.Second))
	return append(a.Limit(Plan{{Fault: f}}), plan...)
}

// A waker is a sort of event that wakes a server. A rule aims at one sort, since the same code handles its events.
type waker uint8

const (
	requestOfClient waker = iota
	messageOfServer
	timerOfServer
)

// A rewinder is that reaction.
type rewinder struct {
	*rule
	aim      waker
	draw     *choice.Stream
	readings map[sim.NodeID][]time.Time // of each server at its last events of that sort, the latest last; only looked up
	spared   time.Duration              // no strike begins before
}

func (r *rule) rewindClocks() (heal func()) {
	aims := []waker{requestOfClient, requestOfClient, requestOfClient, messageOfServer, timerOfServer}
	rw := &rewinder{rule: r, aim: aims[r.Pick%len(aims)], draw: r.newDraw(""), readings: make(map[sim.NodeID][]time.Time)}
	if rw.aim == timerOfServer {
		return r.in.world.Intercept(engine.TimerQueued|engine.TimerFired, rw)
	}
	return r.in.world.Intercept(engine.Sent|engine.Delivered, rw)
}

// Intercept implements [engine.Interceptor].
func (r *rewinder) Intercept(e engine.Event) (taken bool) {
	w := r.in.world
	if e.Packet != nil {
		isOfClient := w.Client(e.Packet.From) != 0
		if isOfClient != (r.aim == requestOfClient) || watch.IsForKernel(e.Packet.Message) {
			return false
		}
	}
	now := e.Actor.LocalNow()
	switch e.Kind {
	case engine.Sent:
		if w.Delivery().Copies > 0 {
			r.consider(w.Actor(e.Packet.To), now, now+w.Delivery().Delay[0])
		}
	case engine.TimerQueued:
		r.consider(e.Actor, now, e.Time)
	default:
		const remembered = 4
		readings := append(r.readings[e.Actor.ID()], e.Actor.Clock.Wall(now))
		r.readings[e.Actor.ID()] = slices.Delete(readings, 0, max(len(readings)-remembered, 0))
	}
	return false
}

// consider is called when it is known that an event will wake a server at a time.
func (r *rewinder) consider(server *engine.Actor, now, wakes time.Duration) {
	readings, begins, longest := r.readings[server.ID()], soon(now), time.Duration(r.Lasts)
	isInReach := begins < wakes && wakes-begins <= longest && wakes >= server.LocalNow()
	if now < r.spared || !isInReach || len(readings) == 0 || !has(r.Nodes, server.ID()) {
		return
	}
	o := r.occasionBy(r.draw)
	if o == nil {
		return
	}
	back := server.Clock.Wall(wakes).Sub(readings[o.dice.roll(len(readings))])
	if back <= 0 || back > longest {
		return
	}
	ends := wakes + o.length()/4
	r.spared = ends + time.Duration(r.Lately)
	r.strikeAt(Entry{begins, ends - begins, ClockJump{server.ID(), Duration(-back)}})
}
