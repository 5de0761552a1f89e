package conduct

import (
	"slices"

	"seedbed.example/internal/plugin/conduct/steplist"
)

// This file makes the timetable of a recorded run. A [timekeeper] follows one.

// Timetable returns that of a recorded run which has followed a list. The caller may change it.
func (l *Log) Timetable() *steplist.Timetable {
	fates := make(map[uint64]steplist.Fate) // by the event of the sending
	for _, m := range l.account.Mishaps {
		switch m.Kind {
		case steplist.Loss:
			fates[m.Event] = steplist.Lost
		case steplist.Delay, steplist.Pause:
			fates[m.Event] = steplist.Late
		}
	}
	for _, sending := range l.missed {
		fates[sending] = steplist.Missed
	}
	steps := make(map[uint64][]int) // likewise
	for _, t := range l.taken {
		if t.Do == steplist.Deliver || t.Do == steplist.Drop {
			sending := l.world.Trace().Events[t.Event-1].Cause
			steps[sending] = append(steps[sending], t.ID)
		}
	}

	table := &steplist.Timetable{
		Steps: steplist.Timed(l.taken), Messages: slices.Clone(l.timetable.Messages),
		Stalls: slices.Clone(l.timetable.Stalls), End: l.timetable.End, Stopped: l.timetable.Stopped,
	}
	for i := range table.Messages {
		m := &table.Messages[i]
		m.Fate, m.Steps = fates[m.Event], steps[m.Event]
	}
	return table
}

// messageOf returns the entry of a message in a timetable, without a fate.
func (c *conductor) messageOf(in *input) steplist.Message {
	return steplist.Message{
		Sending: c.deliveryOf(in).Sending(), Inner: in.packet.Kind.Inner, Sent: in.sent, Due: in.earliest, Event: in.packet.Sent,
	}
}

// noteStall notes that a node has been paused until now, if it has. See [steplist.Stall] for idle.
func (c *conductor) noteStall(b *backlog, idle bool) {
	w := c.world
	if w.Trace() == nil || !b.mayPause || !b.actor.Up {
		return
	}
	// Unlike mostUrgent, this leaves the backlog as it is, since a run must not depend on whether it is recorded.
	since := w.Now()
	for _, in := range b.owed {
		if !in.optional && in.valid() {
			since = min(since, max(in.latest, b.actor.BusyUntil))
		}
	}
	if since < w.Now() {
		table := &c.log.timetable
		table.Stalls = append(table.Stalls, steplist.Stall{Node: int(b.actor.ID()), Since: since, Until: w.Now(), Idle: idle})
	}
}

// noteEnd completes the timetable when the list ends.
func (c *conductor) noteEnd() {
	for _, b := range c.backlogs {
		c.noteStall(b, true)
	}
	c.log.timetable.End = c.world.Now()
	c.log.timetable.Stopped = len(c.world.Violations()) > 0
}
