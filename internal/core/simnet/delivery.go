package simnet

import (
	"math/bits"
	"strings"
	"time"

	"seedbed.example/sim/choice"
)

// A Delivery is what happens to a message.
type Delivery struct {
	Copies     int              // how often it arrives: 0 if it is lost, 2 if it is duplicated
	Delay      [2]time.Duration // time until each copy arrives
	Corruption uint64           // if not 0, its bytes are corrupt, and this selects how
	Effects    Effect           // what the network did to it, for traces
}

// A Fate is what happens to one message, besides what the conditions of its link do.
type Fate struct {
	Lost bool
	Late time.Duration // is added to its latency
	Copy time.Duration // unless it is 0, a copy arrives so much later
}

// An Effect is a set of things that happened to a message.
type Effect uint8

// What can happen to a message.
const (
	Cut Effect = 1 << iota
	Lost
	Corrupted
	Duplicated
	Reordered
	Delayed
	Held
)

var effectNames = [...]string{"the link is cut", "lost", "corrupted", "duplicated", "reordered", "delayed", "held"}

// String returns all effects, such as "duplicated, delayed", or "".
func (e Effect) String() string {
	var all []string
	for i, name := range effectNames {
		if e&(1<<i) != 0 {
			all = append(all, name)
		}
	}
	return strings.Join(all, ", ")
}

// quantiles is the number of those that [network.Latency.Quantile] has.
const quantiles = 1 << 20

// maxDelay limits each delay, so that sums of delays do not overflow.
const maxDelay = 10 * 365 * 24 * time.Hour

// Transmit decides what happens to a message that is sent now, and stores that in d. Kind is the number of its type, as
// returned by [Network.Number], and bytes its size. It returns when the message would arrive without [Fate.Late], or 0 if
// its arrival can't be moved.
func (n *Network) Transmit(now time.Duration, from, to, kind, bytes int, fate Fate, d *Delivery) (undelayed time.Duration) {
	*d = Delivery{}
	l, f := n.flow(from, to, kind)
	l.before, l.byConnection = l.last, f.ordered && !f.queue
	index := f.next()
	if f.cut {
		d.Effects = Cut
		return 0
	}
	if fate.Lost || f.loss > 0 && n.occurs(f, loss, index, f.loss) {
		d.Effects = Lost
		return 0
	}
	d.Copies = 1
	d.Delay[0] = f.latency.Quantile(n.source.Choose(&f.latencyTopic, index, quantiles))
	if !f.impaired && fate == (Fate{}) {
		return now + d.Delay[0]
	}
	n.impair(l, f, now, index, bytes, d)
	undelayed = now + d.Delay[0]
	if fate.Late > 0 {
		d.Delay[0] += fate.Late
		d.Effects |= Delayed
	}
	if fate.Copy > 0 {
		d.Copies, d.Delay[1] = 2, d.Delay[0]+fate.Copy
		d.Effects |= Duplicated
	}
	if f.holdUntil > now || f.ordered {
		n.inOrder(l, f, now, d)
		undelayed = 0 // other messages wait for this one
	}
	if n.delaysEnd > 0 {
		n.arriveBy(n.delaysEnd, l, now, d)
	}
	if n.longestDelay > 0 {
		n.arriveBy(now+n.longestDelay, l, now, d)
	}
	return undelayed
}

func (n *Network) occurs(f *flow, domain rareDomain, index uint64, rate choice.Rate) bool {
	return choice.Occurs(n.source, f.topic(domain), index, rate)
}

// impair applies everything that is wrong with a link except cuts, losses and the order of messages.
func (n *Network) impair(l *link, f *flow, now time.Duration, index uint64, bytes int, d *Delivery) {
	d.Delay[0] += n.holdBack(f, reorder, delay, index, d) + l.queue(now, bytes, f.bandwidth)
	if f.duplicate > 0 && n.occurs(f, duplicate, index, f.duplicate) {
		d.Copies, d.Effects = 2, d.Effects|Duplicated
		d.Delay[1] = n.delayOfCopy(f, index) + n.holdBack(f, copyReorder, copyDelay, index, d) + l.queue(now, bytes, f.bandwidth)
	}
	if f.corrupt > 0 && n.occurs(f, corrupt, index, f.corrupt) {
		d.Corruption, d.Effects = 1+n.source.Choose(f.topic(damage), index, damages), d.Effects|Corrupted
	}
}

// EndDelays implements [network.Network.EndDelays].
func (n *Network) EndDelays(at time.Duration) { n.delaysEnd = at }

// LimitDelays sets the longest time that conditions and fates make a message take, unless it is 0.
func (n *Network) LimitDelays(longest time.Duration) { n.longestDelay = min(longest, maxDelay) }

// arriveBy makes a message arrive no later than a deadline, or than it may arrive without
// conditions.
func (n *Network) arriveBy(deadline time.Duration, l *link, now time.Duration, d *Delivery) {
	if max(now+d.Delay[0], now+d.Delay[1], l.free, l.last) <= deadline {
		return
	}
	latest := max(deadline, now+n.baseLatency(l.from, l.to).Quantile(quantiles-1))
	for i := range d.Copies {
		d.Delay[i] = min(d.Delay[i], latest-now)
	}
	l.free, l.last = min(l.free, latest), min(l.last, latest)
}

// damages is the number of ways to corrupt a message.
const damages = 1 << 32

// holdBack returns the extra delay of a message that is reordered or delayed.
func (n *Network) holdBack(f *flow, reorder, delay rareDomain, index uint64, d *Delivery) (later time.Duration) {
	if f.reorder > 0 && n.occurs(f, reorder, index, f.reorder) {
		later = 2 * f.latency.Quantile(quantiles-1)
		d.Effects |= Reordered
	}
	if f.delay > 0 {
		// One choice decides whether it is delayed, and by how much.
		answer := n.source.Choose(f.topic(delay), index, uint64(choice.Always))
		if free := uint64(choice.Always - f.delay); answer >= free {
			later += share(f.delayBy, answer-free+1, uint64(f.delay))
			d.Effects |= Delayed
		}
	}
	return later
}

// delayOfCopy returns the delay of the second copy of a message. It has its own
// latency and is sent a little later than the first, so that the copies rarely
// arrive at the same time even if the latency is constant.
func (n *Network) delayOfCopy(f *flow, index uint64) time.Duration {
	q := n.source.Choose(f.topic(copyLatency), index, quantiles)
	resent := time.Millisecond + 2*f.latency.Quantile(quantiles-1)
	return f.latency.Quantile(q) + share(resent, q, quantiles)
}

// share returns d * part / whole, for a part of at most whole.
func share(d time.Duration, part, whole uint64) time.Duration {
	high, low := bits.Mul64(uint64(d), part)
	quotient, _ := bits.Div64(high, low, whole)
	return time.Duration(quotient)
}

// queue returns how long it takes until a link of limited bandwidth has sent
// the messages before this one, and this one. A bandwidth of 0 is unlimited.
func (l *link) queue(now time.Duration, bytes int, perSecond int64) time.Duration {
	if perSecond == 0 {
		return 0
	}
	size := int64(max(bytes, 0))
	took := time.Duration(min(size/perSecond, int64(maxDelay/time.Second)))*time.Second + share(time.Second, uint64(size%perSecond), uint64(perSecond))
	l.free = min(max(l.free, now)+took, now+maxDelay)
	return l.free - now
}

// inOrder delays a message until the link no longer holds messages, and until
// the messages before it have arrived.
func (n *Network) inOrder(l *link, f *flow, now time.Duration, d *Delivery) {
	if d.Copies == 2 && d.Delay[1] < d.Delay[0] {
		d.Delay[0], d.Delay[1] = d.Delay[1], d.Delay[0]
	}
	for i := range d.Copies {
		at := now + d.Delay[i]
		if f.holdUntil > now {
			at, d.Effects = max(at, f.holdUntil), d.Effects|Held
		}
		at = max(at, l.last)
		l.last = at
		d.Delay[i] = at - now
	}
}

// Abandon lets later messages overtake the latest one of a link, whose sender has given up its connection.
func (n *Network) Abandon(from, to int) {
	l := n.links[from][to]
	if l.byConnection {
		l.last = min(l.last, l.before)
	}
}

// CloseConnections lets the later messages of an endpoint overtake all that it has sent so far, since its process has ended.
func (n *Network) CloseConnections(from int) {
	for _, l := range n.links[from] {
		if l != nil && l.byConnection {
			l.last = 0
		}
	}
}
