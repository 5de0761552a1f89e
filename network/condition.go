package network

import (
	"slices"
	"time"

	"seedbed.example/sim/choice"
)

// A Condition changes how some links treat messages, or messages of some types.
// If several conditions apply to a message, the highest of their rates and
// delays and the lowest of their bandwidths are used, and the latency of the
// condition that was imposed last.
type Condition struct {
	From, To []int    // links from any of From to any of To; empty means all endpoints
	Kinds    []string // message types; empty means all

	Cut       bool          // messages are lost if the link is cut when they are sent or due
	Loss      choice.Rate   // share of messages that are lost
	Duplicate choice.Rate   // share of messages that arrive twice
	Corrupt   choice.Rate   // share of messages with corrupt bytes
	Reorder   choice.Rate   // share of messages that are held back until later ones overtake them
	Delay     choice.Rate   // share of messages that are delayed by up to DelayBy
	DelayBy   time.Duration // maximum delay
	HoldUntil time.Duration // virtual time until which messages are held; they then arrive in order
	Ordered   bool          // messages arrive in the order in which they were sent, as with TCP
	Bandwidth int64         // bytes per second; messages queue behind each other; 0 means unlimited
	Latency   *Latency      // replaces the latency of the link unless nil
}

// A Handle identifies an imposed condition.
type Handle uint64

type imposed struct {
	handle Handle
	Condition
}

// Impose imposes a condition until [Network.Remove] is called with the handle.
func (n *Network) Impose(c Condition) Handle {
	n.handles++
	n.conditions = append(n.conditions, imposed{n.handles, c})
	if c.Cut {
		n.cuts++
		n.noteCut(n.handles, c, true)
	}
	n.changed(c)
	return n.handles
}

// Remove removes a condition. It does nothing if the condition is not imposed.
func (n *Network) Remove(h Handle) {
	i := slices.IndexFunc(n.conditions, func(c imposed) bool { return c.handle == h })
	if i < 0 {
		return
	}
	c := n.conditions[i].Condition
	n.conditions = slices.Delete(n.conditions, i, i+1)
	if c.Cut {
		n.cuts--
		n.noteCut(h, c, false)
	}
	n.changed(c)
}

// changed makes every flow that c affects update its state when it is next
// used.
func (n *Network) changed(c Condition) {
	for from := range n.links {
		if !among(from, c.From) {
			continue
		}
		for to := range n.links[from] {
			if among(to, c.To) {
				n.links[from][to].changes++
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
func (n *Network) update(f *flow) {
	f.linkState = linkState{latency: n.baseLatency(f.from, f.to)}
	for i := range n.conditions {
		c := &n.conditions[i].Condition
		if !among(f.from, c.From) || !among(f.to, c.To) || (len(c.Kinds) > 0 && !slices.Contains(c.Kinds, n.kinds[f.kind])) {
			continue
		}
		f.cut = f.cut || c.Cut
		f.loss = max(f.loss, c.Loss)
		f.duplicate = max(f.duplicate, c.Duplicate)
		f.corrupt = max(f.corrupt, c.Corrupt)
		f.ordered = f.ordered || c.Ordered
		f.reorder = max(f.reorder, c.Reorder)
		f.delay = max(f.delay, min(c.Delay, choice.Always))
		f.delayBy = max(f.delayBy, min(c.DelayBy, maxDelay))
		f.holdUntil = max(f.holdUntil, c.HoldUntil)
		if c.Bandwidth > 0 && (f.bandwidth == 0 || c.Bandwidth < f.bandwidth) {
			f.bandwidth = c.Bandwidth
		}
		if c.Latency != nil {
			f.latency = *c.Latency
		}
	}
	f.impaired = f.duplicate > 0 || f.corrupt > 0 || f.ordered || f.reorder > 0 || f.delay > 0 || f.holdUntil > 0 || f.bandwidth > 0 || f.latency != n.baseLatency(f.from, f.to)
}

// linkState is how a link treats one type of message.
type linkState struct {
	cut, ordered                             bool
	impaired                                 bool // by more than cuts, losses and latency
	loss, duplicate, corrupt, reorder, delay choice.Rate
	delayBy, holdUntil                       time.Duration
	bandwidth                                int64
	latency                                  Latency
}
