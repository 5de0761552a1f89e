package partition

import (
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
)

// The notes say in recorded runs what a server has decided. Each follows the server's name.

// noteAnswer notes an answer for a key that the server does not own. The others are routine.
func (s *Server) noteAnswer(m *Request, owned bool) {
	if !owned && !narrate.DiscardsLog(s.env) {
		s.env.Log("answers %v from its copy of a shard that it has handed over", m.Input)
	}
}

func (s *Server) noteRefusal(m *Request, reason string) {
	if !narrate.DiscardsLog(s.env) {
		s.env.Log("refuses %v: %s", m.Input, reason)
	}
}

// noteCopy says what the old owner does with a shard when it sends the last part.
func (s *Server) noteCopy(m *Copy) {
	switch {
	case !m.Last || len(m.Records) == 0 || narrate.DiscardsLog(s.env):
	case s.rules.KeepUntilStored:
		s.env.Log("keeps its copy until node %v has stored the shard", m.Move.To)
	default:
		s.env.Log("does not wait until node %v has stored the shard", m.Move.To)
	}
}

func (c *Coordinator) noteResize(m *Resize) {
	if !narrate.DiscardsLog(c.env) {
		c.env.Log("spreads the shards over %s", sketch.And(narrate.NamesOf(c.env, m.Servers)))
	}
}
