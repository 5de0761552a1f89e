package conduct

import (
	"cmp"
	"time"

	"seedbed.example/internal/base/sorted"
	"seedbed.example/internal/plugin/conduct/steplist"
)

// Account returns what the list of a recorded run has done that no healthy cluster does.
func (l *Log) Account() *steplist.Account { return &l.account }

// deliveryOf returns the step that delivers a message, without an ID.
func (c *conductor) deliveryOf(in *input) steplist.Step {
	p := &in.packet
	return steplist.Step{
		Do: steplist.Deliver, Node: int(p.To.Node()), From: int(p.From.Node()),
		Name: p.Kind.Name, By: in.origin.by, N: in.origin.n,
	}
}

func (c *conductor) noteMishap(m steplist.Mishap) {
	account := &c.log.account
	account.Mishaps = append(account.Mishaps, m)
}

// noteDelivery notes a message that is late or duplicated. Step has just delivered it, and it had to arrive by latest.
func (c *conductor) noteDelivery(b *backlog, in *input, latest time.Duration, step steplist.Taken) {
	arrived := b.lateUntil(step.Time, latest)
	mishap := steplist.Mishap{Kind: steplist.Delay, Event: in.packet.Sent, Delivery: step.Step}
	if step.Again {
		mishap.Kind, mishap.Event = steplist.Duplicate, step.Event
	} else if arrived > latest {
		mishap.Kind = steplist.Pause
	}
	if step.Again || !in.local() && arrived > in.earliest+c.slowest(&in.packet) {
		c.noteMishap(mishap)
	}
}

// lateUntil returns until when the list has held up a message that is not handled before now. If the list can't pause the
// node, any wait after latest is for the node's own disk, or for a fault of the plan.
func (b *backlog) lateUntil(now, latest time.Duration) time.Duration {
	if b.mayPause {
		return now
	}
	return min(now, latest)
}

// noteLosses notes the messages that could have arrived by the end of the list, and have not.
func (c *conductor) noteLosses() {
	w, l := c.world, c.log
	for _, b := range c.backlogs {
		for _, in := range b.messages {
			if in.local() || in.origin.deliveries > 0 || in.earliest > w.Now() {
				continue
			}
			missed := in.optional || !b.actor.Up
			if missed && !c.free.Loss { // its receiver was down, so the crash accounts for it
				l.missed = append(l.missed, in.packet.Sent)
				continue
			}
			delivery := c.deliveryOf(in)
			delivery.ID = l.lastID + 1
			mishap := steplist.Mishap{Kind: steplist.Loss, Event: in.packet.Sent, Delivery: delivery}
			late := b.lateUntil(w.Now(), in.latest)
			switch {
			case in.optional:
			case late > in.latest:
				mishap.Kind = steplist.Pause
			case late > in.earliest+c.slowest(&in.packet):
				mishap.Kind = steplist.Delay
			default: // it is on its way
				continue
			}
			c.noteMishap(mishap)
		}
	}
	sorted.StableFunc(l.account.Mishaps, func(a, b steplist.Mishap) int { return cmp.Compare(a.Event, b.Event) })
}

// noteOverdue notes the nodes that are paused at the end of the list.
func (c *conductor) noteOverdue() {
	w, account := c.world, &c.log.account
	for _, b := range c.backlogs {
		urgent := b.mostUrgent()
		if urgent == nil || !b.actor.Up {
			continue
		}
		since := max(urgent.latest, b.actor.BusyUntil)
		if since < w.Now() {
			account.Overdue = append(account.Overdue, steplist.Overdue{Node: int(b.actor.ID()), Since: since})
		}
	}
}
