package sim

import (
	"math/bits"
	"slices"

	"seedbed.example/internal/base/sketch"
)

// observers are the functions that check invariants during a run. They must not change it.
type observers struct {
	sends    []func(from NodeID, m Message, kind, cause string)
	handlers []func(server NodeID)
	answers  []func(client NodeID, servers int)

	known []*news // by node, if there are answers
}

// AtSends calls f inside the handler of a server that has sent a message to another node. Kind is that of the message, and
// cause that of the event which is being handled.
func (w friendWorld) AtSends(f func(from NodeID, m Message, kind, cause string)) {
	w.observers.sends = append(w.observers.sends, f)
}

// AfterHandlers calls f at the end of each handler of a node that was not interrupted.
func (w friendWorld) AfterHandlers(f func(server NodeID)) {
	w.observers.handlers = append(w.observers.handlers, f)
}

// AtAnswers calls f when an operation succeeds, with the number of servers on which that depends: news of the operation has
// reached each of them, and has come back from there to the client, by any chain of messages.
func (w friendWorld) AtAnswers(f func(client NodeID, servers int)) {
	w.observers.answers = append(w.observers.answers, f)
}

// LastNode returns the node of a server's latest start, also while it is down.
func (w friendWorld) LastNode(server NodeID) Node { return w.actor(server).lastNode }

// Describe returns a value as the trace would have it.
func (w friendWorld) Describe(value any) string { return describe(value) }

// Differences returns the parts in which two states of a node differ.
func (w friendWorld) Differences(node NodeID, before, after any) []string {
	return sketch.Differences(w.nameForSketch, uint64(node), before, after)
}

// watchMessages reports whether any observer needs to know of messages.
func (o *observers) watchMessages() bool { return len(o.sends)+len(o.answers) > 0 }

// news says for each client what a node has heard of its latest operation, as a vector clock would. Messages share it with
// their sender, so it never changes.
type news []operationNews

type operationNews struct {
	operation int    // its index in the history, plus one
	reached   uint64 // has a bit for each server that has heard of it
}

// mostTracked is how many servers [friendWorld.AtAnswers] can tell apart.
const mostTracked = 64

// newsOf returns what a node knows. A crash forgets nothing, since the node may have written it to its disk.
func (o *observers) newsOf(node NodeID) *news {
	if int(node) >= len(o.known) {
		return nil
	}
	return o.known[node]
}

// about returns the news of a client, by its number.
func (n *news) about(client int) operationNews {
	if n == nil || client >= len(*n) {
		return operationNews{}
	}
	return (*n)[client]
}

// learn replaces what a node knows of a client.
func (o *observers) learn(node NodeID, client int, latest operationNews) {
	var changed news
	old := o.newsOf(node)
	if old != nil {
		changed = slices.Clone(*old)
	}
	changed = append(changed, make(news, max(0, client+1-len(changed)))...)
	changed[client] = latest
	o.known = append(o.known, make([]*news, max(0, int(node)+1-len(o.known)))...)
	o.known[node] = &changed
}

// hear gives the receiver of a message the news of its sender.
func (o *observers) hear(receiver *actor, sent *news) {
	for client, heard := range *sent {
		own := o.newsOf(receiver.id).about(client)
		if heard.operation < own.operation || heard.operation == 0 {
			continue
		}
		if heard.operation == own.operation {
			heard.reached |= own.reached
		}
		if receiver.client == 0 {
			heard.reached |= 1 << (receiver.id % mostTracked)
		}
		if heard != own {
			o.learn(receiver.id, client, heard)
		}
	}
}

// invoked is called when a client begins the operation with an index.
func (o *observers) invoked(client *actor, index int) {
	if len(o.answers) > 0 {
		o.learn(client.id, client.client, operationNews{operation: index + 1})
	}
}

// succeeded is called when a client has got the answer to the operation with an index.
func (o *observers) succeeded(client *actor, index int) {
	latest := o.newsOf(client.id).about(client.client)
	if latest.operation != index+1 { // nothing is known of an operation that a later one of its client overlaps
		return
	}
	for _, f := range o.answers {
		f(client.id, bits.OnesCount64(latest.reached))
	}
}
