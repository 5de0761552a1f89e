package faults

import (
	"slices"
	"time"

	"seedbed.example/internal/core/envelope"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/sim"
)

// An effect says what an entry of a plan has met so far.
type effect struct {
	event uint64       // in which it began, if the run is recorded
	begun bool         // for a [Point]: it was reached
	waits bool         // no call has failed yet that it may make fail
	disks []sim.NodeID // whose conditions it has changed

	struck time.Duration // when it met the event that it has waited for; 0 if it waits for none

	// The number of messages that it selects, when it began and when it ended.
	before, after uint64
	ended         bool
}

// awaitHit lets the current entry count as injected only when the function that it returns is called.
func (in *Injector) awaitHit() (hit func()) {
	e := &in.effects[in.current]
	e.begun = false
	return func() { e.begun, e.struck = true, in.world.Now() }
}

// hit notes that an entry has met the operation at which it is aimed.
func (in *Injector) hit(entry int, now time.Duration) {
	event := in.effects[entry].event
	in.effects[entry] = effect{event: event, begun: true, struck: now}
	if event == 0 {
		return
	}
	if aimed, ok := in.plan[entry].Fault.(interface{ moment() string }); ok { // which a React is not
		record.Of(in.world).NoteHit(event, now, in.named(aimed.moment()))
	}
}

// prepare does what a fault needs before the machines boot.
func (in *Injector) prepare(f Fault) {
	if f, ok := f.(preparer); ok {
		f.prepare(in)
	}
}

// NotInjected returns the entries of the plan that had no effect: the run ended before them, a [Point] was not
// reached, no message of their types was sent while they lasted, no node offered the alternative of a [Buggify], their
// disks were not used, or a [ReadError] or [WriteError] met no call. A [Reset], [Stall], [Lookup], [Preempt] or a
// fault of a database may have met nothing to affect.
func (in *Injector) NotInjected() Plan {
	var missed Plan
	for i, e := range in.given {
		if !in.matched(e.Fault, &in.effects[i]) {
			missed = append(missed, e)
		}
	}
	return missed
}

// Occurred returns the kind of each fault that has had an effect. One that is aimed or that reacts counts as what it does.
func (in *Injector) Occurred() (kinds []faultkind.ID) {
	add := func(fault Fault) {
		switch f := fault.(type) {
		case Place:
			kinds = append(kinds, f.then())
		case Point:
			kinds = append(kinds, f.then())
		case React, Buggify, LongValues, Steady, Cue, HotKey, Audit: // the first two are counted by their strikes, and the others harm nothing
		default:
			kinds = append(kinds, KindOf(f))
		}
	}
	for i, e := range in.given {
		if in.matched(e.Fault, &in.effects[i]) {
			add(e.Fault)
		}
	}
	if in.reactor != nil {
		for i := range in.reactor.strikes {
			add(in.reactor.strikes[i].entry().Fault)
		}
	}
	return kinds
}

// StruckAt reports whether a fault has had an effect that was aimed at a message of one of some types, or at one of some
// points.
func (in *Injector) StruckAt(kinds, points []string) bool {
	for i, e := range in.given {
		if aimsAt(e.Fault, kinds, points) && in.matched(e.Fault, &in.effects[i]) {
			return true
		}
	}
	if in.reactor == nil {
		return false
	}
	for i := range in.reactor.strikes {
		s := &in.reactor.strikes[i]
		if s.place.aimsAt(kinds, points) || aimsAt(s.Fault, kinds, points) {
			return true
		}
	}
	return false
}

// aimsAt reports whether a fault, which may be nil, names one of some types of message or points.
func aimsAt(fault Fault, kinds, points []string) bool {
	switch f := fault.(type) {
	case Point:
		return slices.Contains(kinds, f.Sends) || slices.Contains(points, f.Passes)
	case Place:
		return f.aimsAt(kinds, points)
	}
	selected, _, _ := selection(fault)
	return slices.ContainsFunc(selected, func(kind string) bool { return slices.Contains(kinds, kind) })
}

func (f *Place) aimsAt(kinds, points []string) bool {
	switch f.op() {
	case opkind.Message, opkind.Incoming:
		return slices.ContainsFunc(kinds, envelope.ParseKind(f.In).Is)
	case opkind.Point:
		return slices.Contains(points, f.In)
	}
	return false
}

func (in *Injector) matched(f Fault, e *effect) bool {
	if !e.begun || e.waits {
		return false
	}
	if b, ok := f.(Buggify); ok {
		return in.world.HasOffered(b.Name)
	}
	if len(e.disks) > 0 {
		return slices.ContainsFunc(e.disks, func(node sim.NodeID) bool {
			return !in.world.Disk(node).Idle()
		})
	}
	selected, selects := in.selected(f)
	if e.ended {
		selected = e.after
	}
	return !selects || selected > e.before
}

// watch counts the messages that the fault of an entry selects, from now until the returned function calls heal.
func (in *Injector) watch(entry int, heal func()) func() {
	f, e := in.plan[entry].Fault, &in.effects[entry]
	var selects bool
	if e.before, selects = in.selected(f); !selects {
		return heal
	}
	return func() {
		e.after, _ = in.selected(f)
		e.ended = true
		heal()
	}
}

// selection returns the types and the senders that a fault selects, if it is a fault of messages. None stands for all.
func selection(f Fault) (kinds []string, from []int, selects bool) {
	own, ok := f.(selector)
	if !ok {
		return nil, nil, false
	}
	kinds, from = own.selection()
	return kinds, from, true
}

// selected returns how many messages of the types that a fault selects have been sent, if it is a fault of messages.
func (in *Injector) selected(f Fault) (messages uint64, selects bool) {
	kinds, from, selects := selection(f)
	if !selects {
		return 0, false
	}
	if len(kinds) == 0 {
		return in.world.Counts().Messages, true
	}
	sent := in.world.Network().SentByName(from...)
	for _, kind := range kinds {
		messages += sent[kind]
	}
	return messages, true
}

// Struck returns, for each entry of the plan, when it met the event that it has waited for, or else 0. The
// times count from the origin, as those of the plan do.
func (in *Injector) Struck() []time.Duration {
	times := make([]time.Duration, len(in.effects))
	for i := range in.effects {
		times[i] = max(in.effects[i].struck-in.origin, 0)
	}
	return times
}
