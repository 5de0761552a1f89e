package primarybackup

import (
	"fmt"
	"time"

	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/protocols/replog"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Messages between the view service and replicas. Messages are sent by pointer
// and must not be changed afterwards.
type (
	// Ping shows the view service that a replica is up. If there is a later
	// view, the view service answers with [CurrentView].
	Ping struct {
		Sent time.Duration // on the replica's clock; the view service ignores a ping that others have overtaken
		View uint64
		Last Position // where the replica's log ends

		// Set by the primary of the view.
		Acknowledged bool         // the primary has acknowledged the view
		Silent       []sim.NodeID // backups that do not answer the primary
		CaughtUp     []sim.NodeID // replicas outside the view that have all acknowledged updates
	}
	// CurrentView announces a view.
	CurrentView struct{ View View }
)

// Messages between replicas. View is the number of the view to which they
// belong; replicas in other views ignore them.
type (
	// Update sends entries to a replica. Without entries it only asks whether
	// the replica is still in the view.
	Update struct {
		View uint64
		Part
		Commit uint64 // entries up to this index may be applied
		Round  uint64 // number of the Update, for its answer
	}
	// Updated answers an Update.
	Updated struct {
		View          uint64
		Match         uint64 // index up to which the replica has the primary's log on disk; 0 if it lacks Prev
		Commit, Round uint64 // of the Update

		// Set if the replica lacks Prev. In KIP-101 and KIP-279 the follower
		// asks for the end of an epoch instead.
		Last Position // the logs may agree up to here, but not further
		Base Position // the position before the replica's log
	}
	// Gather asks a backup for its entries after Last. The backup answers when
	// it is in the view, so that it no longer accepts updates of older ones.
	// Base is the position before the log of the new primary.
	Gather struct {
		View       uint64
		Last, Base Position
	}
	// Gathered answers a Gather.
	Gathered struct {
		View uint64
		Part
	}
)

// A Part has the entries of a log after Prev. If the receiver cannot have Prev,
// State is the state up to there.
type Part struct {
	Prev    Position
	State   *replog.Snapshot
	Entries []Entry
}

// last returns the position of the last entry, or Prev.
func (p *Part) last() Position {
	if len(p.Entries) == 0 {
		return p.Prev
	}
	return p.Entries[len(p.Entries)-1].Position()
}

// Messages between clients and replicas.
type (
	// Command asks for an update. It takes effect at most once for each Session
	// and Sequence. A client repeats a command until it is answered or times
	// out, and sends the next one only then.
	Command struct {
		Session  uint64 // one for each client; not 0
		Sequence uint64 // from 1
		Input    history.Input
	}
	// Read asks for the value of a key.
	Read struct{ Input history.Input }
	// Reply answers a [Command] or a [Read].
	Reply struct {
		Status  Status
		Primary sim.NodeID // with NotPrimary: the primary, as far as the replica knows
		Output  history.Output
	}
)

// A Status is the result of a client's request.
type Status uint8

// Results of requests.
const (
	OK         Status = iota
	NotPrimary        // ask another replica; an earlier attempt may still take effect
	Busy              // try again later: the view has not begun
)

// String returns the status's name.
func (s Status) String() string { return [...]string{"ok", "not primary", "busy"}[s] }

// Size implements [sim.Sized]: the approximate size in bytes.
func (p *Part) Size() int {
	size := 64
	if p.State != nil {
		size += len(p.State.Data)
	}
	for i := range p.Entries {
		size += 32 + len(p.Entries[i].Command)
	}
	return size
}

// The String methods are for traces.

func (v View) String() string {
	backups := "no backup"
	if len(v.Backups) > 0 {
		backups = fmt.Sprintf("backups %v", v.Backups)
	}
	text := fmt.Sprintf("view %d: primary %v, %s", v.Number, v.Primary, backups)
	if len(v.Joined) > 0 {
		text += fmt.Sprintf(", joined %v", v.Joined)
	}
	return text
}

func describeNodes(nodes []sim.NodeID) string {
	names := make([]string, len(nodes))
	for i, id := range nodes {
		names[i] = "node " + id.String()
	}
	return sketch.And(names)
}

func (m *Ping) String() string {
	text := fmt.Sprintf("view %d, log up to %v", m.View, m.Last)
	if m.Acknowledged {
		text += ", acknowledged"
	}
	if len(m.Silent) > 0 {
		text += ", no answer from " + describeNodes(m.Silent)
	}
	if len(m.CaughtUp) > 0 {
		text += ", " + describeNodes(m.CaughtUp) + " caught up"
	}
	return text
}

func (m *CurrentView) String() string { return m.View.String() }

func (p *Part) String() string {
	text := fmt.Sprintf("after %v: ", p.Prev)
	if p.State != nil {
		text = fmt.Sprintf("state up to %v, then ", p.Prev)
	}
	switch n := len(p.Entries); n {
	case 0:
		return text + "no entries"
	case 1:
		return text + "entry " + p.Entries[0].String()
	default:
		return text + fmt.Sprintf("entries %v..%v", p.Entries[0], p.Entries[n-1])
	}
}

func (m *Update) String() string {
	return fmt.Sprintf("view %d, %v, commit %d", m.View, &m.Part, m.Commit)
}

func (m *Updated) String() string {
	if m.Match == 0 {
		return fmt.Sprintf("view %d, does not match; the logs agree up to %v at most", m.View, m.Last)
	}
	return fmt.Sprintf("view %d, has all entries up to %d", m.View, m.Match)
}

func (m *Gather) String() string { return fmt.Sprintf("view %d, log up to %v", m.View, m.Last) }

func (m *Gathered) String() string { return fmt.Sprintf("view %d, %v", m.View, &m.Part) }

func (m *Command) String() string {
	return fmt.Sprintf("%v, command %d of session %d", m.Input, m.Sequence, m.Session)
}

func (m *Read) String() string { return m.Input.String() }

func (m *Reply) String() string {
	switch {
	case m.Status != OK:
		if m.Primary != 0 {
			return fmt.Sprintf("%v; try node %v", m.Status, m.Primary)
		}
		return m.Status.String()
	case m.Output.Found:
		return fmt.Sprintf("ok, %q", m.Output.Value)
	case m.Output.Applied:
		return "ok, applied"
	default:
		return "ok"
	}
}
