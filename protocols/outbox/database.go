package outbox

import (
	"encoding/json"
	"slices"

	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
	"seedbed.example/storage"
)

// A State is the state of a service. The database stores it without
// interpreting it.
//
//seedbed:simulated
type State interface {
	// Apply applies a committed change. It is called again for each change when
	// the service restarts. An error means that the change is invalid.
	Apply(change string) error
	// Snapshot encodes the state, and Restore replaces the state by a snapshot.
	Snapshot() string
	Restore(snapshot string) error
}

// A Host is the server that a database belongs to: a [sim.Env] or a
// [sim.Process].
//
//seedbed:simulated
type Host interface {
	ID() sim.NodeID
	Disk() storage.Disk
	Point(name string)
	Buggify(alternative string) bool
	Sometimes(situation string, ok bool)
	Log(format string, args ...any)
	Halt(reason error)
}

// A Transaction is an atomic update of a database.
type Transaction struct {
	Cause    *ID     // the message that is processed, or nil
	Change   string  // to the state, or ""
	Messages []Draft // to put into the outbox
}

// A Draft is a message without an ID.
type Draft struct{ Topic, Body string }

// A Record is a record of a database's log. Each field that is set is applied.
type Record struct {
	Base   *base     `json:"base,omitempty"`   // a snapshot, which replaces all records before
	Cause  *ID       `json:"cause,omitempty"`  // add to the inbox
	Change string    `json:"change,omitempty"` // apply to the state
	Rows   []Message `json:"rows,omitempty"`   // add to the outbox
	Sent   *ID       `json:"sent,omitempty"`   // remove from the outbox
}

// A base is a snapshot of a database.
type base struct {
	State string    `json:"state"`
	Inbox inbox     `json:"inbox"`
	Rows  []Message `json:"rows"`
	Last  []ID      `json:"last"`
}

// A Database stores a service's state, outbox and inbox on its disk.
type Database struct {
	host  Host
	rules *Rules
	state State
	log   *stable.Log

	inbox        inbox
	rows         []Message // the outbox, in order
	lastIDs      []ID      // the last message of each topic
	compactAfter int       // minimum number of records
	onEnqueue    func()    // called when the outbox has new messages, unless nil
	explains     bool      // it also notes its routine decisions
}

const logName = "database"

// OpenDatabase opens the database of a server that starts, and restores state,
// which must be in its initial state. The log is compacted when it has doubled
// and has at least compacts records, or 64 if compacts is 0. A disk error, now
// or later, stops the server.
func OpenDatabase(host Host, state State, rules *Rules, compacts int) *Database {
	if compacts == 0 {
		compacts = 64
	}
	d := &Database{host: host, rules: rules, state: state, compactAfter: compacts}
	d.log = stable.Open(host, logName, func(payload []byte) error {
		var r Record
		err := json.Unmarshal(payload, &r)
		if err == nil {
			d.apply(r)
		}
		return err
	})
	return d
}

// Commit commits a transaction. It is durable when Commit returns.
func (d *Database) Commit(tx Transaction) {
	r := Record{Cause: tx.Cause, Change: tx.Change, Rows: d.number(tx.Messages)}
	if !d.rules.CommitBeforePublish {
		d.noteEarlyPublication(r.Rows)
		d.enqueue(r.Rows)
	}
	for _, record := range d.rules.Records(r) {
		d.noteRecord(r, record)
		d.append(record)
		d.host.Point(transactionWritten)
		d.log.Sync()
		d.host.Point(transactionSynced)
	}
	rows := r.Rows
	r.Rows = nil
	d.apply(r)
	if d.rules.CommitBeforePublish {
		d.enqueue(rows)
	}
	d.compact()
}

// hasSeen reports whether a message has been processed.
func (d *Database) hasSeen(id ID) bool {
	seen := d.inbox.has(id)
	d.host.Sometimes("a message arrives again", seen)
	d.noteArrival(id, seen)
	return seen
}

// Next returns the next message of the outbox, and reports whether there is one.
func (d *Database) Next() (Message, bool) {
	if len(d.rows) == 0 {
		return Message{}, false
	}
	return d.rows[0], true
}

// Sent removes a message from the outbox, if it is the next one. This need not
// be durable: after a crash the message is sent again, and receivers ignore it.
func (d *Database) Sent(id ID) {
	if len(d.rows) > 0 && d.rows[0].ID == id {
		r := Record{Sent: &id}
		d.append(r)
		d.apply(r)
		d.compact()
	}
}

// Unsent returns the number of messages in the outbox.
func (d *Database) Unsent() int { return len(d.rows) }

// number returns the drafts with their IDs.
func (d *Database) number(drafts []Draft) []Message {
	rows := make([]Message, len(drafts))
	for i, draft := range drafts {
		id := ID{Topic: draft.Topic, Source: d.host.ID(), Sequence: 1}
		if j := d.lastOf(draft.Topic); j >= 0 {
			id.Sequence += d.lastIDs[j].Sequence
		}
		for _, before := range rows[:i] {
			if before.Topic == draft.Topic {
				id.Sequence++
			}
		}
		rows[i] = Message{id, draft.Body}
	}
	return rows
}

// lastOf returns the index in lastIDs for a topic, or -1.
func (d *Database) lastOf(topic string) int {
	return slices.IndexFunc(d.lastIDs, func(id ID) bool { return id.Topic == topic })
}

// apply applies a record to the data in memory.
func (d *Database) apply(r Record) {
	if b := r.Base; b != nil {
		d.must(d.state.Restore(b.State))
		d.inbox, d.rows, d.lastIDs = b.Inbox, b.Rows, b.Last
	}
	if r.Cause != nil {
		remembered := d.remembered(*r.Cause)
		d.inbox.add(*r.Cause, d.rules.Prune)
		d.noteForgotten(remembered)
	}
	if r.Change != "" {
		d.must(d.state.Apply(r.Change))
	}
	d.addRows(r.Rows)
	if r.Sent != nil && len(d.rows) > 0 && d.rows[0].ID == *r.Sent {
		d.rows = d.rows[1:]
	}
}

// addRows adds messages to the outbox.
func (d *Database) addRows(rows []Message) {
	for _, row := range rows {
		d.rows = append(d.rows, row)
		if i := d.lastOf(row.Topic); i >= 0 {
			d.lastIDs[i] = row.ID
		} else {
			d.lastIDs = append(d.lastIDs, row.ID)
		}
	}
}

// enqueue adds messages to the outbox and calls onEnqueue.
func (d *Database) enqueue(rows []Message) {
	d.addRows(rows)
	if len(rows) > 0 && d.onEnqueue != nil {
		d.onEnqueue()
	}
}

// append writes a record without a sync.
func (d *Database) append(r Record) {
	d.log.AppendJSON(r)
	d.log.Write()
}

// compact replaces a long log by a snapshot.
func (d *Database) compact() {
	if !d.log.Outgrown(0) || d.log.Len() < d.compactAfter && !d.host.Buggify(compactEarly) {
		return
	}
	d.log.Replace(func() { d.log.AppendJSON(Record{Base: &base{d.state.Snapshot(), d.inbox, d.rows, d.lastIDs}}) })
}

func (d *Database) must(err error) {
	if err != nil {
		d.host.Halt(err)
	}
}
