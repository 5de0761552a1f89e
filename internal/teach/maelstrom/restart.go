package maelstrom

import (
	"seedbed.example/internal/core/engine"
)

// As in Maelstrom, a node that starts again after a kill first gets init, and then the messages that have waited for it.

// mostKept is how many messages Maelstrom keeps for a node that is down. It drops the later ones.
const mostKept = 10

// redeliver is the type of the message that makes those available. The node does not get it. It is from c0, whose
// messages are no part of a story.
const redeliver = "read the backlog"

// keepBacklogs must be called before the run begins.
func (c *cluster) keepBacklogs() {
	(*engine.World)(c.world).Observe(engine.Arriving, engine.ObserverFunc(func(e engine.Event) {
		m, ok := e.Packet.Message.(*message)
		if ok && !e.Actor.Up && m.src != "c0" && len(c.backlogs[m.dest]) < mostKept {
			c.backlogs[m.dest] = append(c.backlogs[m.dest], m)
		}
	}))
}

// restarted returns the first input of a node that starts again. Nobody waits for the answer.
func (c *cluster) restarted(node string) string {
	delete(c.unread, node)
	c.startsUntil[node] = c.world.Now() + lastStart // which is the time that init has at the first start
	self := (*engine.World)(c.world).Actor(c.addresses[node])
	self.NewTimer(func() { self.Send(self.ID(), newMessage("c0", node, redeliver, fields{})) }).Reset(lastStart)
	m := newMessage("c0", node, "init", fields{"msg_id": 0, "node_id": node, "node_ids": c.nodes})
	c.route(m)
	return m.line()
}

// received returns the lines that a node can read now that a message has arrived. One that is still starting gets only
// the answers of services, which its handler of init may need.
func (c *cluster) received(node string, m *message) (lines string) {
	isRedelivery := m.src == "c0" && m.kind == redeliver
	if c.world.Now() < c.startsUntil[node] && !c.isService(m.src) {
		if m.src != "c0" {
			c.backlogs[node] = append(c.backlogs[node], m)
		}
		return ""
	}
	if c.world.Now() >= c.startsUntil[node] {
		for _, kept := range c.backlogs[node] {
			lines += c.input(node, kept)
		}
		delete(c.backlogs, node)
	}
	if isRedelivery {
		return lines
	}
	return lines + c.input(node, m)
}
