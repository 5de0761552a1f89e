package quorum

import (
	"fmt"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
)

// The notes say in recorded runs what a replica or a client has decided. Each follows its name.

func (r *Replica) noteStored(m *Put) {
	switch {
	case !r.heard:
	case r.rules.SyncBeforeAck:
		r.env.Log("stores %s = %s", m.Key, m.Version.brief())
	default:
		r.env.Log("stores %s = %s, without fsync", m.Key, m.Version.brief())
	}
}

func (r *Replica) noteKept(m *Put, held Version) {
	if r.heard && held != m.Version {
		r.env.Log("keeps %s = %q, version %s, and ignores %q, version %s",
			m.Key, held.Value, r.describeTimestamp(held.Timestamp),
			m.Version.Value, r.describeTimestamp(m.Version.Timestamp))
	}
}

// describeTimestamp returns a text such as "2 of client 1".
func (r *Replica) describeTimestamp(t Timestamp) string {
	if t.Writer == (Writer{}) {
		return fmt.Sprint(t.Number)
	}
	return fmt.Sprintf("%d of %s", t.Number, narrate.Name(r.env, t.Writer.Client))
}

// noteFound says what a query has found, and on which of the replicas that have answered.
func (r *Replica) noteFound(p *phase) {
	if !r.heard {
		return
	}
	var holders, others []string
	for _, a := range p.answers {
		if a.timestamp == p.latest.Timestamp {
			holders = append(holders, narrate.Name(r.env, a.by))
		} else {
			others = append(others, narrate.Name(r.env, a.by))
		}
	}
	found := fmt.Sprintf("finds %s = %s on %s", p.key, p.latest.brief(), sketch.And(holders))
	switch {
	case !p.latest.written():
		r.env.Log("finds no value of %s on %s", p.key, sketch.And(holders))
	case len(others) > 0:
		r.env.Log("%s, but not on %s", found, sketch.And(others))
	case p.held && len(holders) < r.options.W:
		r.env.Log("%s, and counts that as a write quorum", found)
	default:
		r.env.Log("%s", found)
	}
}

func (r *Replica) noteRepair(p *phase, outdated sim.NodeID) {
	if r.heard {
		r.env.Log("repairs %s with %s = %s", narrate.Name(r.env, outdated), p.key, p.latest.brief())
	}
}

func (r *Replica) notePropagated(p *phase) {
	if r.heard {
		r.env.Log("reports %s = %q as stored: %d of %d replicas confirmed it",
			p.key, p.latest.Value, p.answered.Len(), len(r.options.Replicas))
	}
}

// noteRead says what a reader does with the version that it has found. Nothing is left to decide if a write quorum
// has it.
func (c *Client) noteRead(found *Found, writeBack bool) {
	switch {
	case narrate.DiscardsLog(c.process):
	case writeBack:
		c.process.Log("writes %q back to a quorum before it returns it", found.Version.Value)
	case !found.Held:
		c.process.Log("returns %q without writing it back", found.Version.Value)
	}
}
