package simnet

import "time"

// Send is [Network.Transmit] for a message without a fate.
func (n *Network) Send(now time.Duration, from, to, kind, bytes int) (d Delivery) {
	n.Transmit(now, from, to, kind, bytes, Fate{}, &d)
	return d
}
