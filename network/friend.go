package network

import (
	"slices"
	"time"

	"seedbed.example/internal/base/envelope"
	"seedbed.example/internal/base/friend"
	"seedbed.example/sim/choice"
)

// A friendNetwork has the methods of a [Network] that only packages of this module call: see [friend.Of].
type friendNetwork struct{ *Network }

// The view is a pointer, or each package that calls [friend.Of] would compile all methods of a Network again.
type door = friend.Door[*friendNetwork]

func (*friendNetwork) For(n *Network) *friendNetwork { return &n.friend }

// Ordered reports whether a link keeps the order of a type of messages.
func (n friendNetwork) Ordered(from, to, kind int) bool {
	_, f := n.flow(from, to, kind)
	return f.ordered
}

// WatchFaults makes the network call f whenever a condition is imposed that is a fault.
func (n friendNetwork) WatchFaults(f func()) { n.onFault = f }

// WatchKinds makes the network call f with each kind of message that a new condition names.
func (n friendNetwork) WatchKinds(f func(kind string)) { n.onKind = f }

// WatchCuts makes the network call f when it begins or ceases to cut links. Empty lists mean all nodes.
func (n friendNetwork) WatchCuts(f func(handle uint64, from, to []int, begins bool)) { n.watcher = f }

// Slowest returns the highest latency that a type of messages has on a link, unless they are delayed.
func (n friendNetwork) Slowest(from, to, kind int) time.Duration {
	_, f := n.flow(from, to, kind)
	return f.latency.sample(quantiles - 1)
}

// SetSource replaces the source of the choices.
func (n friendNetwork) SetSource(source choice.Source) { n.source = source }

// Faulted reports whether a condition has been imposed that is a fault.
func (n friendNetwork) Faulted() bool { return n.faulted }

// SinglesOut reports whether a condition is imposed that is a fault, and that names an endpoint.
func (n friendNetwork) SinglesOut(endpoint int) bool {
	return slices.ContainsFunc(n.conditions, func(c imposed) bool {
		return c.isFault() && (slices.Contains(c.From, endpoint) || slices.Contains(c.To, endpoint))
	})
}

// Number is [Network.Kind] for any kind, also one inside an envelope.
func (n friendNetwork) Number(k envelope.Kind) int { return n.number(k) }

// SentByName is like [Network.Sent], with all names by which a fault can select the messages.
func (n friendNetwork) SentByName(from ...int) map[string]uint64 {
	sent := n.Sent(from...)
	for kind, count := range n.counts(from) {
		if count == 0 {
			continue
		}
		for _, name := range n.kinds[kind].Names()[1:] { // the first is that of its type
			sent[name] += count
		}
	}
	return sent
}
