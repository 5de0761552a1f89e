// Package stable is the stable storage of the bundled protocols: package wal for a server that halts after a disk
// error, since it is then unknown what is on the disk.
package stable

import (
	"encoding/json"
	"fmt"

	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/wal"
	"seedbed.example/storage"
)

// A Host is a server with a disk: a sim.Env or a sim.Process.
//
//seedbed:simulated
type Host interface {
	Disk() storage.Disk
	Halt(reason error)
}

// A Log is a [wal.Log] that counts its records.
type Log struct {
	host    Host
	wal     *wal.Log
	records int
}

// Open opens a log, or creates it with the initial records, and calls redo with each record.
func Open(host Host, name string, redo func(record []byte) error, initial ...[]byte) *Log {
	log, records, err := wal.Open(host.Disk(), name, initial...)
	haltOn(host, err)
	for i, record := range records {
		if err := redo(record); err != nil {
			host.Halt(fmt.Errorf("record %d of log %s: %w", i+1, name, err))
		}
	}
	return &Log{host, log, len(records)}
}

// Append adds a record to the buffer.
func (l *Log) Append(record []byte) {
	l.wal.Append(record)
	l.records++
}

// AppendJSON adds the JSON of a value to the buffer.
func (l *Log) AppendJSON(v any) {
	record, err := json.Marshal(v)
	haltOn(l.host, err)
	l.Append(record)
}

// Pending reports whether there are records in the buffer.
func (l *Log) Pending() bool { return l.wal.Pending() }

// Write writes the buffer to disk. A crash can still lose the records.
func (l *Log) Write() { haltOn(l.host, l.wal.Write()) }

// Sync writes the buffer and makes all records durable.
func (l *Log) Sync() { haltOn(l.host, l.wal.Sync()) }

// Len returns the number of records, those in the buffer included.
func (l *Log) Len() int { return l.records }

// Outgrown reports whether the log has more records than a limit, and has doubled: see [wal.Log.Doubled].
func (l *Log) Outgrown(limit int) bool { return l.records > limit && l.wal.Doubled() }

// Replace atomically replaces the log by the records that fill appends, and makes them durable.
func (l *Log) Replace(fill func()) {
	l.records = 0
	haltOn(l.host, l.wal.Replace(fill))
}

// Save atomically replaces the record in a file, and makes it durable.
func Save(host Host, name string, record []byte) { haltOn(host, wal.Save(host.Disk(), name, record)) }

// Load calls read with the record that [Save] has written, if there is one.
func Load(host Host, name string, read func(*encoding.Reader)) {
	record, err := wal.Load(host.Disk(), name)
	haltOn(host, err)
	if record == nil {
		return
	}
	r := encoding.Reader{Data: record}
	read(&r)
	if err := r.End(); err != nil {
		host.Halt(fmt.Errorf("%s: %w", name, err))
	}
}

func haltOn(host Host, err error) {
	if err != nil {
		host.Halt(err)
	}
}
