package network

import "seedbed.example/internal/base/friend"

// A friendNetwork has the methods of a [Network] that only packages of this module call: see [friend.Of].
type friendNetwork struct{ *Network }

type door = friend.Door[friendNetwork]

func (friendNetwork) For(n *Network) friendNetwork { return friendNetwork{n} }

// Ordered reports whether a link keeps the order of a type of messages.
func (n friendNetwork) Ordered(from, to, kind int) bool {
	_, f := n.flow(from, to, kind)
	return f.ordered
}

// WatchFaults makes the network call f whenever a condition is imposed that is a fault.
func (n friendNetwork) WatchFaults(f func()) { n.onFault = f }

// WatchCuts makes the network call f when it begins or ceases to cut links. Empty lists mean all nodes.
func (n friendNetwork) WatchCuts(f func(handle uint64, from, to []int, begins bool)) { n.watcher = f }
