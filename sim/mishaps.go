package sim

import (
	"cmp"
	"slices"

	"seedbed.example/internal/base/steplist"
)

// Mishaps returns what the list of a recorded run has done to messages that no healthy network does, in the order of
// their events.
func (w friendWorld) Mishaps() []steplist.Mishap { return w.steps.mishaps }

// noteDelivery notes a message that is late or duplicated. Step has just delivered it.
func (c *conductor) noteDelivery(in *input, step steplist.Taken) {
	mishap := steplist.Mishap{Kind: steplist.Delay, Event: in.packet.sent, Delivery: step.Step}
	if step.Again {
		mishap.Kind, mishap.Event = steplist.Duplicate, step.Event
	} else if step.Time > in.latest {
		mishap.Kind = steplist.Pause
	}
	if step.Again || !in.local() && step.Time > in.earliest+c.slowest(&in.packet) {
		c.world.steps.mishaps = append(c.world.steps.mishaps, mishap)
	}
}

// noteLosses notes the messages that could have arrived by the end of the list, and have not.
func (c *conductor) noteLosses() {
	w, l := c.world, c.world.steps
	for _, b := range c.backlogs {
		for _, in := range b.messages {
			if in.local() || in.origin.deliveries > 0 || in.earliest > w.now {
				continue
			}
			delivery := steplist.Step{
				ID: l.lastID + 1, Do: steplist.Deliver, Node: int(b.actor.id), From: int(in.packet.from.Node()),
				Name: w.kinds.all[in.packet.kind].name, By: in.origin.by, N: in.origin.n,
			}
			mishap := steplist.Mishap{Kind: steplist.Loss, Event: in.packet.sent, Delivery: delivery}
			switch {
			case in.optional:
			case w.now > in.latest:
				mishap.Kind = steplist.Pause
			case w.now > in.earliest+c.slowest(&in.packet):
				mishap.Kind = steplist.Delay
			default: // it is on its way
				continue
			}
			l.mishaps = append(l.mishaps, mishap)
		}
	}
	slices.SortStableFunc(l.mishaps, func(a, b steplist.Mishap) int { return cmp.Compare(a.Event, b.Event) })
}

// Overdue returns the nodes of a recorded run that are paused at the end of its list.
func (w friendWorld) Overdue() []steplist.Overdue { return w.steps.overdue }

func (c *conductor) noteOverdue() {
	w := c.world
	for _, b := range c.backlogs {
		urgent := b.mostUrgent()
		if urgent == nil || b.actor.state == down {
			continue
		}
		since := max(urgent.latest, b.actor.busyUntil)
		if since < w.now {
			w.steps.overdue = append(w.steps.overdue, steplist.Overdue{Node: int(b.actor.id), Since: since})
		}
	}
}
