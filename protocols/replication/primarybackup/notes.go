package primarybackup

import (
	"slices"
	"time"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
)

// The notes say in recorded runs what a server has decided. Each follows the server's name.

// note is for a text without arguments.
func (n *Replica) note(text string) {
	if n.heard {
		n.env.Log("%s", text)
	}
}

// noteOrdered says whether the primary waits for backups with the update that it has just appended.
func (n *Replica) noteOrdered(m *Command) {
	switch {
	case !n.heard:
	case n.rules.Enough(n.options.Mode, len(n.view.Backups), 0):
		n.env.Log("logs %v as entry %d, and waits for no backup", m.Input, n.log.LastIndex())
	default:
		n.env.Log("logs %v as entry %d, and waits for backups to confirm it", m.Input, n.log.LastIndex())
	}
}

// noteAcknowledged says which backups the primary knows to have an update that it acknowledges.
func (n *Replica) noteAcknowledged(index uint64) {
	if !n.heard {
		return
	}
	var holders []string
	for _, p := range n.peers {
		if p.match >= index && slices.Contains(n.view.Backups, p.id) {
			holders = append(holders, narrate.Name(n.env, p.id))
		}
	}
	if len(holders) == 0 {
		n.env.Log("acknowledges entry %d, which no backup has confirmed", index)
		return
	}
	n.env.Log("acknowledges entry %d, which is also on %s", index, sketch.And(holders))
}

// noteConfirmation says whether the primary waits for backups before it answers a read.
func (n *Replica) noteConfirmation() {
	if n.heard && isEnough(n.options.Mode, len(n.view.Backups), 0) {
		n.note("answers the read as primary, and waits for no backup")
		return
	}
	n.note("asks its backups whether it is still primary before it answers")
}

// noteSilence says that a backup waits, once when the primary has been silent for too long.
func (n *Replica) noteSilence(silence time.Duration) {
	overdue := silence - n.options.DeadAfter
	firstTick := overdue >= 0 && overdue < n.options.PingInterval
	if firstTick && n.rules.OnlyViewServicePromotes && slices.Contains(n.view.Backups, n.id) {
		n.note("has not heard from the primary, and waits for the view service")
	}
}
