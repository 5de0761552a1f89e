package steps

import (
	"cmp"
	"net/netip"
	"slices"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/plugin/ability"
	"seedbed.example/internal/plugin/record"
	"seedbed.example/internal/plugin/record/traffic"
	"seedbed.example/sim"
)

// An attribution finds the task to which each event belongs.
//
// The trace knows no goroutines, only turns: a packet or a timer lets a program run until all of it is blocked. A turn
// belongs to the task that has sent the packet, or whose wait for the disk has ended. But it can also release a request that
// is parked in the program, on a mutex or a pool. So while one is, such a turn begins a task that is only said to
// happen during the requests. So does a timer, which may be that of a handler or of a worker.
type attribution struct {
	world      *engine.World
	packets    map[uint64]*traffic.Packet // by the ID of a send
	ofEvent    []*Task                    // by the ID of a send
	ofTurn     map[uint64]*Task           // by the event that began it; it can change in the turn
	ofSegment  map[segment]*Task          // that has sent it first
	ofSession  map[netip.AddrPort]*Task   // whose data a database has got last from this address
	ofExchange map[*traffic.Exchange]*Task
	operating  map[sim.NodeID]*Task    // the operation of a client, if no request stands for it
	handling   map[sim.NodeID][]*Task  // the requests that have reached a program, and are not over
	parked     map[sim.NodeID][]*Task  // those of them that wait for nothing visible
	active     map[*Task]time.Duration // when it last had a turn
	wentDown   map[sim.NodeID]uint64   // the last event in which a node did
}

// A segment is the same in each retransmission.
type segment struct {
	from, to netip.AddrPort
	seq      uint64
}

func newAttribution(w *engine.World) *attribution {
	return &attribution{
		world: w, packets: record.Of(w).Traffic.Packets,
		ofEvent: make([]*Task, len(w.Trace().Events)+1), ofTurn: make(map[uint64]*Task),
		ofSegment: make(map[segment]*Task), ofSession: make(map[netip.AddrPort]*Task),
		ofExchange: make(map[*traffic.Exchange]*Task), operating: make(map[sim.NodeID]*Task),
		handling: make(map[sim.NodeID][]*Task), parked: make(map[sim.NodeID][]*Task), active: make(map[*Task]time.Duration),
		wentDown: make(map[sim.NodeID]uint64),
	}
}

func (a *attribution) isClient(node sim.NodeID) bool { return a.world.Client(node) > 0 }

func (a *attribution) isDatabase(node sim.NodeID) bool {
	return ability.Can(a.world, node.Node(), ability.Commit)
}

// isRequest reports whether a task is a request or an operation of a client.
func isRequest(t *Task) bool {
	return t != nil && t.Head != nil && (t.Head.Kind == Asks || t.Head.Kind == Invokes)
}

// current returns the task for which a node works in a turn. It begins one if that is not known.
func (a *attribution) current(node sim.NodeID, turn uint64, now time.Duration) *Task {
	if a.operating[node] != nil {
		return a.operating[node]
	}
	t := a.ofTurn[turn]
	// What a client does after an answer is no part of the request.
	if t == nil || a.isClient(node) && (t.Head != nil || t.Node != node) {
		t = &Task{Node: node, OfClient: a.isClient(node), During: slices.Clone(a.handling[node])}
		if turn != 0 {
			a.ofTurn[turn] = t
		}
	}
	a.active[t] = now
	return t
}

// resume gives a turn to a task that has waited for the network or the disk, if nothing else can be what goes on.
func (a *attribution) resume(t *Task, node sim.NodeID, turn uint64, now time.Duration) {
	a.park(t, node)
	ambiguous := isRequest(t) && len(a.parked[node]) > 1
	// A worker that blocks until it gets a job would otherwise be a single task.
	stale := !isRequest(t) && now-a.active[t] > Slow
	if ambiguous || stale {
		t = nil
	}
	a.ofTurn[turn] = t
}

// park notes that a request is in the hands of a program. It stays so unless it goes on to wait for something visible.
func (a *attribution) park(t *Task, node sim.NodeID) {
	if !isRequest(t) || a.isClient(node) || a.isDatabase(node) {
		return
	}
	a.parked[node] = append(without(a.parked[node], t), t)
}

func without(tasks []*Task, t *Task) []*Task {
	return slices.DeleteFunc(tasks, func(other *Task) bool { return other == t })
}

func (a *attribution) unpark(t *Task, node sim.NodeID) {
	a.parked[node] = without(a.parked[node], t)
}

// dropFinished forgets the requests that are over for a node.
func (a *attribution) dropFinished(node sim.NodeID, event uint64) {
	over := func(t *Task) bool {
		if t.Head.Kind == Asks {
			x := t.Head.Exchange
			forgotten := !x.Received || x.Request.ReadAfter < a.wentDown[t.Head.Peer]
			return forgotten || x.Answered && x.Answer.Event <= event
		}
		return t.Ending != nil && t.Ending.ID <= event
	}
	a.handling[node] = slices.DeleteFunc(a.handling[node], over)
	a.parked[node] = slices.DeleteFunc(a.parked[node], over)
}

// send returns the task of a message.
func (a *attribution) send(e *sim.TraceEvent) *Task {
	p := a.packets[e.ID]
	if p != nil && p.Bytes == 0 && !p.SYN && !p.RST {
		return nil // an acknowledgment, or the end of a connection that another task may be using
	}
	t := a.current(e.Node, e.Cause, e.At)
	switch {
	case p == nil || p.Datagram != nil:
	case p.Carried != nil:
		t = a.ofExchange[p.Carried.Exchange]
	case a.isDatabase(e.Node) && !p.SYN: // one session's commit lets others go on
		t = cmp.Or(a.ofSession[p.To], t)
	case !p.RST:
		key := segment{p.From, p.To, p.Seq}
		t = cmp.Or(a.ofSegment[key], t)
		a.ofSegment[key] = t
	}
	a.unpark(t, e.Node)
	return t
}

// deliver begins the turn in which a node gets a message.
func (a *attribution) deliver(e *sim.TraceEvent) {
	t, p := a.ofEvent[e.Cause], a.packets[e.Cause]
	switch {
	case t == nil:
	case p == nil || p.SYN && !p.ACK:
		a.ofTurn[e.ID] = t
	case a.isDatabase(e.Node):
		a.ofTurn[e.ID], a.ofSession[p.From] = t, t
	case a.isClient(e.Peer.Node()), p.Carried != nil && p.Carried == p.Carried.Exchange.Request: // it gets a new handler
		a.park(t, e.Node)
		if isRequest(t) {
			a.handling[e.Node] = append(without(a.handling[e.Node], t), t)
		}
		a.ofTurn[e.ID] = t
	default:
		a.resume(t, e.Node, e.ID, e.At)
	}
}

// answer notes that a server has answered a request. What follows in the turn may be for a request that has waited.
func (a *attribution) answer(t *Task, e *sim.TraceEvent) {
	a.unpark(t, e.Node)
	if e.Peer != e.Node {
		a.handling[e.Node] = without(a.handling[e.Node], t)
	}
	if len(a.parked[e.Node]) > 0 || a.ofTurn[e.Cause] != t {
		a.ofTurn[e.Cause] = nil
	}
}
