package simnet

import (
	"slices"
	"time"

	"seedbed.example/internal/core/envelope"
	"seedbed.example/network"
	"seedbed.example/sim/choice"
)

// isFault reports whether the condition harms messages. Order, bandwidth and latency also describe healthy links.
func isFault(c *network.Condition) bool {
	return c.Cut || c.HoldUntil > 0 || max(c.Loss, c.Duplicate, c.Corrupt, c.Reorder, c.Delay) > 0
}

type imposed struct {
	handle network.Handle
	network.Condition
	isQueue bool // see [Network.ImposeQueue]
}

// Impose implements [network.Network.Impose].
func (n *Network) Impose(c network.Condition) network.Handle {
	n.handles++
	n.conditions = append(n.conditions, imposed{handle: n.handles, Condition: c})
	if n.onKind != nil {
		for _, kind := range c.Kinds {
			n.onKind(kind)
		}
	}
	if c.Cut {
		n.cuts++
		n.noteCut(n.handles, c, true)
	}
	n.faulted = n.faulted || isFault(&c)
	if n.onFault != nil && isFault(&c) {
		n.onFault()
	}
	n.changed(c.From, c.To)
	return n.handles
}

// ImposeQueue makes links keep the order of all their messages, as a queue in a router does. [network.Condition.Ordered] keeps
// it only within a connection.
func (n *Network) ImposeQueue(from, to []int) network.Handle {
	handle := n.Impose(network.Condition{From: from, To: to, Ordered: true})
	n.conditions[len(n.conditions)-1].isQueue = true
	return handle
}

// Remove implements [network.Network.Remove].
func (n *Network) Remove(h network.Handle) {
	i := 0
	for i < len(n.conditions) && n.conditions[i].handle != h {
		i++
	}
	if i == len(n.conditions) {
		return
	}
	c := n.conditions[i].Condition
	n.conditions = slices.Delete(n.conditions, i, i+1)
	if c.Cut {
		n.cuts--
		n.noteCut(h, c, false)
	}
	n.changed(c.From, c.To)
}

// changed makes the flows from some endpoints to others update their state when they are next used.
func (n *Network) changed(from, to []int) {
	for sender, links := range n.links {
		if !among(sender, from) {
			continue
		}
		for receiver, l := range links {
			if l != nil && among(receiver, to) {
				l.changes++
			}
		}
	}
}

// among reports whether a condition for these endpoints applies to endpoint.
func among(endpoint int, named []int) bool {
	return len(named) == 0 || slices.Contains(named, endpoint)
}

// update combines all conditions that apply to a flow, so that sending a
// message need not look at them.
func (n *Network) update(l *link, f *flow, kind *envelope.Kind) {
	if l.updated != l.changes {
		l.selects, l.updated = n.combine(&l.state, l, nil), l.changes
	}
	f.updated = l.changes
	if !l.selects || !n.selected(kind) {
		f.linkState = &l.state
		return
	}
	if f.linkState == nil || f.linkState == &l.state {
		f.linkState = new(linkState)
	}
	n.combine(f.linkState, l, kind)
}

// selected reports whether a condition names a message type.
func (n *Network) selected(kind *envelope.Kind) bool {
	for i := range n.conditions {
		if slices.ContainsFunc(n.conditions[i].Kinds, kind.Is) {
			return true
		}
	}
	return false
}

// combine sets s to the state of a link for one message type or, if kind is nil, for those that no condition names. It
// reports whether the link has conditions for other types.
func (n *Network) combine(s *linkState, l *link, kind *envelope.Kind) (others bool) {
	base := n.baseLatency(l.from, l.to)
	*s = linkState{latency: base}
	for i := range n.conditions {
		c := &n.conditions[i].Condition
		if !among(l.from, c.From) || !among(l.to, c.To) {
			continue
		}
		if len(c.Kinds) > 0 && (kind == nil || !slices.ContainsFunc(c.Kinds, kind.Is)) {
			others = true
			continue
		}
		s.cut = s.cut || c.Cut
		s.loss = max(s.loss, c.Loss)
		s.duplicate = max(s.duplicate, c.Duplicate)
		s.corrupt = max(s.corrupt, c.Corrupt)
		s.ordered = s.ordered || c.Ordered
		s.queue = s.queue || n.conditions[i].isQueue
		s.reorder = max(s.reorder, c.Reorder)
		s.delay = max(s.delay, min(c.Delay, choice.Always))
		s.delayBy = max(s.delayBy, min(c.DelayBy, maxDelay))
		s.holdUntil = max(s.holdUntil, c.HoldUntil)
		if c.Bandwidth > 0 && (s.bandwidth == 0 || c.Bandwidth < s.bandwidth) {
			s.bandwidth = c.Bandwidth
		}
		if c.Latency != nil {
			s.latency = *c.Latency
		}
	}
	s.impaired = s.duplicate > 0 || s.corrupt > 0 || s.ordered || s.reorder > 0 || s.delay > 0 || s.holdUntil > 0 ||
		s.bandwidth > 0 || s.latency != base
	return others
}

// linkState is how a link treats one type of message.
type linkState struct {
	queue                                    bool // all connections wait behind each other
	cut, ordered                             bool
	impaired                                 bool // by more than cuts, losses and latency
	loss, duplicate, corrupt, reorder, delay choice.Rate
	delayBy, holdUntil                       time.Duration
	bandwidth                                int64
	latency                                  network.Latency
}
