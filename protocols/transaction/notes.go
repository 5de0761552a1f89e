package transaction

import (
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// The notes say in recorded runs what a server has decided. Each follows the server's name.

// notePrepared says what a shard has read and locked when it votes yes.
func (s *Shard) notePrepared(b *branch) {
	if !s.heard {
		return
	}
	var deeds []string
	for _, step := range b.answers {
		deed := "locks " + step.Key + " to append " + step.Value
		switch {
		case step.F != history.Read:
		case s.locksReads():
			deed = "locks " + step.Key + " to read it"
		case s.rules.Snapshots:
			deed = "reads " + step.Key + " = " + step.Value + " from a snapshot without a lock"
		default:
			deed = "reads " + step.Key + " without a lock"
		}
		deeds = append(deeds, deed)
	}
	s.env.Log("%s for %v", sketch.And(append(deeds, "votes yes")), b.ID)
}

// locksReads reports whether a read keeps others from changing a list.
func (s *Shard) locksReads() bool { return s.rules.Conflict(history.Read, history.Append) }

// noteWait notes that a step has to wait, the first time that its lock is not free.
func (s *Shard) noteWait(b *branch, step history.Step, free bool) {
	number := len(b.answers) + 1
	if s.heard && !free && b.noted != number {
		b.noted = number
		s.env.Log("lets %v wait for the lock on %s", b.ID, step.Key)
	}
}

func (s *Shard) noteGivingUp(b *branch) {
	if s.heard && b.prepared {
		s.env.Log("stops waiting for the decision on %v, for which it has voted yes", b.ID)
	}
}

// noteInquiry notes the first inquiry about a transaction. The others only repeat it.
func (s *Shard) noteInquiry(b *branch, coordinator sim.NodeID) {
	if s.heard && b.inquiries == 0 {
		s.env.Log("keeps %v prepared, and asks %s for the decision", b.ID, narrate.Name(s.env, coordinator))
	}
}

func (c *Coordinator) noteCommit(t *transaction) {
	switch {
	case !c.heard:
	case c.options.Paxos:
		c.env.Log("learns that %v is committed", t.id)
	case c.rules.SyncDecision:
		c.env.Log("decides to commit %v, and syncs that to disk", t.id)
	default:
		c.env.Log("decides to commit %v, without fsync", t.id)
	}
}
