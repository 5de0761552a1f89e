package invariant

import (
	"math/bits"
	"slices"

	"seedbed.example/internal/core/engine"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A tracker is the observer that follows the news of each operation through the cluster.
type tracker struct {
	world    *engine.World
	answered func(client sim.NodeID, servers int)
	known    []*news          // by node
	carried  map[uint32]*news // by the packets in flight
}

// atAnswers calls f when an operation succeeds, with the number of servers on which that depends: news of the operation has
// reached each of them, and has come back from there to the client, by any chain of messages.
func atAnswers(w *engine.World, f func(client sim.NodeID, servers int)) {
	t := &tracker{world: w, answered: f, carried: make(map[uint32]*news)}
	w.Observe(engine.Invoked|engine.Sent|engine.Delivered|engine.Returned, t)
}

// Observe implements [engine.Observer].
func (t *tracker) Observe(e engine.Event) {
	a := e.Actor
	switch e.Kind {
	case engine.Invoked:
		t.learn(a.ID(), a.Client, operationNews{operation: t.world.History().Len()})
	case engine.Sent:
		t.carried[e.Packet.Ref] = t.newsOf(a.ID())
	case engine.Delivered:
		if sent := t.carried[e.Packet.Ref]; sent != nil {
			t.hear(a, sent)
		}
	case engine.Returned:
		// Nothing is known of an operation that a later one of its client overlaps.
		result, latest := e.Value.(*engine.Result), t.newsOf(a.ID()).about(a.Client)
		if result.Outcome == history.OK && latest.operation == int(result.ID)+1 {
			t.answered(a.ID(), bits.OnesCount64(latest.reached))
		}
	}
}

// news says for each client what a node has heard of its latest operation, as a vector clock would. Messages share it with
// their sender, so it never changes.
type news []operationNews

type operationNews struct {
	operation int    // its index in the history, plus one
	reached   uint64 // has a bit for each server that has heard of it
}

// mostTracked is how many servers [atAnswers] can tell apart.
const mostTracked = 64

// newsOf returns what a node knows. A crash forgets nothing, since the node may have written it to its disk.
func (t *tracker) newsOf(node engine.NodeID) *news {
	if int(node) >= len(t.known) {
		return nil
	}
	return t.known[node]
}

// about returns the news of a client, by its number.
func (n *news) about(client int) operationNews {
	if n == nil || client >= len(*n) {
		return operationNews{}
	}
	return (*n)[client]
}

// learn replaces what a node knows of a client.
func (t *tracker) learn(node engine.NodeID, client int, latest operationNews) {
	var changed news
	old := t.newsOf(node)
	if old != nil {
		changed = slices.Clone(*old)
	}
	changed = append(changed, make(news, max(0, client+1-len(changed)))...)
	changed[client] = latest
	t.known = append(t.known, make([]*news, max(0, int(node)+1-len(t.known)))...)
	t.known[node] = &changed
}

// hear gives the receiver of a message the news of its sender.
func (t *tracker) hear(receiver *engine.Actor, sent *news) {
	for client, heard := range *sent {
		own := t.newsOf(receiver.ID()).about(client)
		if heard.operation < own.operation || heard.operation == 0 {
			continue
		}
		if heard.operation == own.operation {
			heard.reached |= own.reached
		}
		if receiver.Client == 0 {
			heard.reached |= 1 << (receiver.ID() % mostTracked)
		}
		if heard != own {
			t.learn(receiver.ID(), client, heard)
		}
	}
}
