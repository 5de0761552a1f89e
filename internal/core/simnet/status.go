package simnet

import (
	"slices"
	"time"

	"seedbed.example/network"
	"seedbed.example/sim/choice"
)

// Ordered reports whether a link keeps the order of a type of messages.
func (n *Network) Ordered(from, to, kind int) bool {
	_, f := n.flow(from, to, kind)
	return f.ordered
}

// WatchFaults makes the network call f whenever a condition is imposed that is a fault.
func (n *Network) WatchFaults(f func()) { n.onFault = f }

// WatchKinds makes the network call f with each kind of message that a new condition names.
func (n *Network) WatchKinds(f func(kind string)) { n.onKind = f }

// WatchCuts makes the network call f when it begins or ceases to cut links. Empty lists mean all nodes.
func (n *Network) WatchCuts(f func(handle uint64, from, to []int, begins bool)) { n.watcher = f }

// Slowest returns the highest latency that a type of messages has on a link, unless they are delayed.
func (n *Network) Slowest(from, to, kind int) time.Duration {
	_, f := n.flow(from, to, kind)
	return f.latency.Quantile(quantiles - 1)
}

// SetSource replaces the source of the choices.
func (n *Network) SetSource(source choice.Source) { n.source = source }

// Faulted reports whether a condition has been imposed that is a fault.
func (n *Network) Faulted() bool { return n.faulted }

// SinglesOut reports whether a condition is imposed that is a fault, and that names an endpoint.
func (n *Network) SinglesOut(endpoint int) bool {
	return slices.ContainsFunc(n.conditions, func(c imposed) bool {
		return isFault(&c.Condition) && (slices.Contains(c.From, endpoint) || slices.Contains(c.To, endpoint))
	})
}

// SentByName is like [Network.Sent], with all names by which a fault can select the messages.
func (n *Network) SentByName(from ...int) map[string]uint64 {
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

// noteCut tells the recording of a run that a condition which cuts links begins or ends.
func (n *Network) noteCut(h network.Handle, c network.Condition, begins bool) {
	if n.watcher != nil && len(c.Kinds) == 0 {
		n.watcher(uint64(h), c.From, c.To, begins)
	}
}

// Busiest returns the link that has carried the most messages of a kind, and their number.
func (n *Network) Busiest(kind int) (from, to int, messages uint64) {
	for _, links := range n.links {
		for _, l := range links {
			if l != nil && kind < len(l.flows) && l.flows[kind] != nil && l.flows[kind].count > messages {
				from, to, messages = l.from, l.to, l.flows[kind].count
			}
		}
	}
	return from, to, messages
}
