package faults

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/core/faultkind"
	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/plugin/life"
	"seedbed.example/internal/plugin/watch"
	"seedbed.example/sim"
)

// Place aims a fault of another kind at one operation of a node: the Times-th one of its sort in a place of the code,
// counted from when the entry begins. It happens once. The strategy "sweep" finds the places of a run, and tries each
// with each fault.
//
// The operations on the disk are "create", "write", "truncate", "sync", "rename", "remove" and "read". A node reaches a
// "point", sends a "message", and gets an "incoming" one from a client. A machine can "send" and "receive" on a
// connection, get a "request" that a client writes to one, and send a "datagram". An "answer" is a send to a client.
//
// With Waits, a run of package scenarios lets the fault strike after the span, when slow background work comes due. The
// fault phase then goes on until it has struck, for at most that time and 20,000 events. An outage in the same plan
// decides the end of the phase by itself.
type Place struct {
	Node      sim.NodeID `json:"node" doc:"the server"`
	Operation string     `json:"operation" doc:"what it does there" range:"create|write|truncate|sync|rename|remove|read|point|message|incoming|send|receive|request|datagram|answer"`
	In        string     `json:"in,omitempty" doc:"the calling functions, message type or point, as a sweep names them; any if it is missing"`
	Times     int        `json:"times" doc:"how many such operations it takes" range:"1..1000000000"`
	After     bool       `json:"after,omitempty" doc:"whether the fault begins after the operation, and not before it"`
	Then      string     `json:"then" doc:"the kind of fault"`
	Lasts     Duration   `json:"lasts,omitempty" doc:"for how long, unless the fault only affects the operation" range:"1ns..1h"`
	Outcome   int        `json:"outcome,omitempty" doc:"for a crash: each number draws anew which unsynced writes are lost or torn" range:"1..1000000000"`
	By        Duration   `json:"by,omitempty" doc:"for a delay or duplicate: how late the message or its copy is; otherwise a choice decides that" range:"1ns..1h"`
	Strike    bool       `json:"strike,omitempty" doc:"set by shrinking if the fault comes from react, to keep the timing of that run; leave it out otherwise"`

	To    sim.NodeID `json:"to,omitempty" doc:"for a send: the server to which it goes; any if it is missing"`
	Waits Duration   `json:"waits,omitempty" doc:"for how long the fault phase goes on after the span, at most, until the fault has struck" range:"1ms..24h"`
}

func (Place) row() row {
	return row{
		id:        faultkind.Place,
		family:    Machines,
		summary:   "a fault of another kind, aimed at one operation of a node, as a sweep does",
		standsFor: "any of them at the worst moment",
		drawnBy:   "the profile restart, sweeps and reactions",
		lingers:   true,
		generator: generator{needs: hasSystemCalls, make: (*draw).afterAnswer, series: (*draw).afterAnswers},
		worst: func(node sim.NodeID, _ Shape) Fault {
			return Place{
				Node: node, Operation: string(opkind.Message), Times: 1,
				Then: string(faultkind.Pause), Lasts: hour,
			}
		},
	}
}

// Operation and Then are strings because users set them.
func (f *Place) op() opkind.ID      { return opkind.ID(f.Operation) }
func (f *Place) then() faultkind.ID { return faultkind.ID(f.Then) }

// An aim says how a kind of fault is aimed at an operation.
type aim struct {
	kind          faultkind.ID // the table sets it
	verb          string
	before, after []opkind.ID   // the operations at which it makes a difference
	lasts         time.Duration // in a sweep; 0 if it ends with the operation
	lingers       bool          // it may leave damage that shows only after a crash
	fault         func(f Place) Fault
}

// Groups of operations.
var (
	changes   = []opkind.ID{opkind.Create, opkind.Write, opkind.Truncate, opkind.Sync, opkind.Rename, opkind.Remove}
	metadata  = []opkind.ID{opkind.Create, opkind.Truncate, opkind.Rename, opkind.Remove}
	connected = []opkind.ID{opkind.Send, opkind.Request, opkind.Message, opkind.Incoming}
	outputs   = []opkind.ID{opkind.Message, opkind.Send, opkind.Datagram}
	letters   = []opkind.ID{opkind.Message, opkind.Incoming, opkind.Datagram}
)

// aims has those of all rows, in the order in which a sweep tries them.
var aims []aim

// collectAims returns the value of aims. The kinds that it does not name come last.
func collectAims() (all []aim) {
	order := []faultkind.ID{
		faultkind.Crash, faultkind.Kill, faultkind.Stop, faultkind.Pause,
		faultkind.SyncFailure, faultkind.WriteError, faultkind.ReadError, faultkind.DiskFull, faultkind.DiskLimit,
		faultkind.Reset, faultkind.Stall, faultkind.Loss, faultkind.Duplicate, faultkind.Delay,
	}
	for i := range kinds {
		if kinds[i].aim != nil && !slices.Contains(order, kinds[i].id) {
			order = append(order, kinds[i].id)
		}
	}
	for _, id := range order {
		all = append(all, *kindWithID(id).aim)
	}
	return all
}

// reset selects the message of the operation.
func (f Place) reset() Reset {
	if f.op() == opkind.Request || f.op() == opkind.Incoming {
		return Reset{Node: f.Node, When: "receives", Times: 1, Clients: true}
	}
	return Reset{Node: f.Node, When: "sends", Times: 1}
}

// aim returns nil if the kind cannot be aimed.
func (f Place) aim() *aim { return kindWithID(f.then()).aim }

// target names the operation: "1st write in wal.Append".
func (f Place) target() string {
	what, in := prose.Ordinal(f.Times)+" "+f.Operation, ""
	if f.op() == opkind.Incoming {
		what += " message"
	}
	if f.op() == opkind.Answer {
		what += " to a client"
	}
	if f.To != 0 {
		what += fmt.Sprintf(" to node %v", f.To)
	}
	switch {
	case f.In == "":
	case f.op() == opkind.Point:
		in = fmt.Sprintf(" named %q", f.In)
	case f.op() == opkind.Message || f.op() == opkind.Incoming:
		in = " of type " + f.In
	case f.op() == opkind.Request:
		in = " from " + f.In
	default:
		in = " in " + f.In
	}
	return what + in
}

// moment says when the fault strikes.
func (f Place) moment() string {
	if f.After {
		return "just after its " + f.target()
	}
	return "just before its " + f.target()
}

// String implements [Fault].
func (f Place) String() string { return f.instruction() + waiting(f.Waits) }

func (f Place) instruction() string {
	verb := f.Then
	if a := f.aim(); a != nil {
		verb = a.verb
	}
	switch {
	case f.By > 0 && f.then() == faultkind.Duplicate:
		return fmt.Sprintf("duplicate node %v's %s, with the copy %v later", f.Node, f.target(), f.By)
	case f.By > 0:
		return fmt.Sprintf("delay node %v's %s by %v", f.Node, f.target(), f.By)
	case f.Lasts == 0:
		return fmt.Sprintf("%s node %v's %s", verb, f.Node, f.target())
	}
	return fmt.Sprintf("%s node %v for %v, %s", verb, f.Node, f.Lasts, f.moment())
}

// prepare lets disks and kernels be watched from their start.
func (f Place) prepare(in *Injector) {
	switch {
	case !f.Strike:
		watch.AtOperations(in.world, func(*engine.Operation) {})()
	case !f.named():
		in.world.WatchDisks()
	}
}

// named reports whether the operation is a message or a point, which have names in place of code locations.
func (f Place) named() bool {
	return f.op() == opkind.Message || f.op() == opkind.Incoming || f.op() == opkind.Point
}

func (f Place) inject(in *Injector) (cancel func()) {
	entry, left := in.current, f.Times
	cancel = watch.AtMessages(in.world, func(p *engine.Operation) {
		wanted := p.Op == f.op() || p.Answers && f.op() == opkind.Answer
		goesElsewhere := f.To != 0 && p.OtherEnd != int(f.To)
		if p.Node != int(f.Node) || !wanted || goesElsewhere {
			return
		}
		if f.In != "" && f.In != p.Kind {
			if here, _ := p.Where(); here != f.In {
				return
			}
		}
		if left--; left > 0 {
			return
		}
		cancel()
		f.meet(in, entry, p)
	})
	return cancel
}

// meet injects the fault at its operation.
func (f Place) meet(in *Injector, entry int, p *engine.Operation) {
	switch {
	case f.By > 0:
		f.setFate(in, entry, p)
		in.count(f.then())
	case f.After:
		p.Done = append(p.Done, func(now time.Duration) { f.strike(in, entry, now) })
	default:
		end := f.strike(in, entry, p.Now)
		if f.Lasts == 0 {
			p.Done = append(p.Done, func(time.Duration) { end() })
		}
	}
}

// setFate injects a fault of one message, which needs no condition of the network.
func (f Place) setFate(in *Injector, entry int, p *engine.Operation) {
	switch f.then() {
	case faultkind.Loss:
		p.Fate.Lost = true
	case faultkind.Delay:
		p.Fate.Late = time.Duration(f.By)
	case faultkind.Duplicate:
		p.Fate.Copy = time.Duration(f.By)
	}
	in.hit(entry, p.Now)
}

// strike begins the fault in the middle of a handler, and returns a function that ends it early.
func (f Place) strike(in *Injector, entry int, now time.Duration) (end func()) {
	if in.healed { // while the operation blocked
		return func() {}
	}
	in.current, in.ends = entry, sim.MaxTime
	a := new(activeFault)
	switch fault := f.aim().fault(f); fault.(type) {
	case Crash:
		in.world.RedrawCrashes(int(f.Node), f.Outcome)
		a.heal = in.hold(faultkind.Crash, f.Node, func() { in.world.CrashAt(now, f.Node) }, func() { in.restart(f.Node) })
	case Kill:
		a.heal = in.kill(f.Node, now)
	case Stop: // a signal arrives between two handlers
		stop := func() {
			if !in.healed {
				life.Of(in.world, f.Node).Stop(time.Duration(fullGrace))
			}
		}
		a.heal = in.hold(faultkind.Stop, f.Node, func() { in.world.At(now, stop) }, func() { in.restart(f.Node) })
	default:
		a.heal = in.injectAs(in.effects[entry].event, fault)
	}
	in.hit(entry, now)
	in.count(f.then())
	in.active = append(in.active, a)
	if f.Lasts > 0 {
		in.world.At(now+time.Duration(f.Lasts), func() { in.end(a) })
	}
	return func() { in.end(a) }
}

func (f Place) check(Shape) error {
	a := f.aim()
	if a == nil {
		var kinds []string
		for _, a := range aims {
			kinds = append(kinds, string(a.kind))
		}
		return fmt.Errorf("then: %q: want one of %s", f.Then, strings.Join(kinds, ", "))
	}
	operations := slices.Concat(a.before, a.after)
	switch {
	case !slices.Contains(operations, f.op()):
		slices.Sort(operations)
		return fmt.Errorf("operation: %s has no effect at %q: want one of %s", f.Then, f.Operation,
			prose.Join(slices.Compact(operations), ", "))
	case f.To != 0 && f.op() != opkind.Send:
		return fmt.Errorf("to: %v: want none, because %s is no send", f.To, f.Operation)
	case f.Outcome > 0 && f.then() != faultkind.Crash:
		return fmt.Errorf("outcome: %d: want none, because %s is no crash", f.Outcome, f.Then)
	case f.By > 0 && (f.then() != faultkind.Delay && f.then() != faultkind.Duplicate || f.op() == opkind.Datagram):
		return fmt.Errorf("by: %v: want none, because it is only for a delay or duplicate of the message of a node", f.By)
	case a.lasts > 0 && f.Lasts == 0:
		return errors.New("lasts: missing or 0s: want 1ns to 1h")
	case a.lasts == 0 && (f.Lasts > 0 || f.After):
		return fmt.Errorf("lasts and after: %s affects only the operation: want neither", f.Then)
	}
	return nil
}

func (f Place) down(servers int) []sim.NodeID {
	a := f.aim()
	if a == nil {
		return nil
	}
	return Entry{Fault: a.fault(f)}.down(servers)
}

func (f Place) longestDelay(time.Duration) time.Duration {
	a := f.aim()
	if a == nil {
		return 0
	}
	aimed, delays := a.fault(f).(delayer)
	if !delays {
		return 0
	}
	return aimed.longestDelay(time.Duration(f.Lasts))
}
