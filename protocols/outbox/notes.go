package outbox

import (
	"fmt"

	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/internal/plugin/record/sketch"
)

// The notes of a database say in recorded runs what its rules have decided.

// noteRecord says what one record of a transaction makes durable, if the transaction involves a message.
func (d *Database) noteRecord(whole, r Record) {
	if !d.explains || whole.Cause == nil && len(whole.Rows) == 0 {
		return
	}
	var parts []string
	if r.Change != "" {
		parts = append(parts, "the change")
	}
	if len(r.Rows) > 0 {
		parts = append(parts, fmt.Sprintf("outbox message %d", r.Rows[0].Sequence))
	}
	if r.Cause != nil {
		parts = append(parts, fmt.Sprintf("the receipt of message %d", r.Cause.Sequence))
	}
	switch {
	case len(parts) > 1:
		d.host.Log("commits %s together", sketch.And(parts))
	case len(parts) == 1:
		d.host.Log("commits only %s", parts[0])
	}
}

// remembered returns, in a recorded run, the messages from the source of one that the inbox lists one by one.
func (d *Database) remembered(id ID) (ids []ID) {
	if !d.explains {
		return nil
	}
	seen := d.inbox.of(id)
	if seen == nil {
		return nil
	}
	for _, sequence := range seen.Beyond {
		id.Sequence = sequence
		ids = append(ids, id)
	}
	return ids
}

func (d *Database) noteForgotten(remembered []ID) {
	for _, id := range remembered {
		if !d.inbox.has(id) {
			d.host.Log("forgets that it has processed message %d", id.Sequence)
		}
	}
}

func (d *Database) noteEarlyPublication(rows []Message) {
	if d.explains && len(rows) > 0 {
		d.host.Log("releases message %d before the commit", rows[0].Sequence)
	}
}

func (d *Database) notePublication(id ID) {
	switch {
	case !d.explains:
	case d.rules.KeepUntilPublished:
		d.host.Log("keeps message %d in its outbox until the broker has it", id.Sequence)
	default:
		d.host.Log("deletes message %d from its outbox as it sends it", id.Sequence)
	}
}

// noteArrival says what the inbox knows of a message that is delivered.
func (d *Database) noteArrival(id ID, seen bool) {
	switch {
	case seen && !narrate.DiscardsLog(d.host):
		d.host.Log("ignores message %d of %s, which its inbox has", id.Sequence, narrate.Name(d.host, id.Source))
	case d.explains:
		d.host.Log("finds message %d of %s new", id.Sequence, narrate.Name(d.host, id.Source))
	}
}
