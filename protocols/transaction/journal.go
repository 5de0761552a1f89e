package transaction

import (
	"fmt"

	"seedbed.example/internal/narrate"
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/wal"
	"seedbed.example/sim"
)

// A journal is the write-ahead log of a shard or a coordinator, which halts if its disk fails.
type journal struct {
	log     *wal.Log
	records int // since the log was compacted
	host    sim.Env
	heard   bool // host keeps what is logged
}

// replay opens the log, and calls redo with each record.
func (j *journal) replay(host sim.Env, redo func(*encoding.Reader) error) {
	log, records, err := wal.Open(host.Disk(), "wal")
	if err != nil {
		host.Halt(err)
	}
	j.log, j.records, j.host = log, len(records), host
	j.heard = !narrate.DiscardsLog(host)
	for i, record := range records {
		r := encoding.Reader{Data: record}
		if err = redo(&r); err == nil {
			err = r.End()
		}
		if err != nil {
			host.Halt(fmt.Errorf("record %d of log wal: %w", i+1, err))
		}
	}
}

// save writes a record, and makes it durable if sync is true.
func (j *journal) save(record []byte, sync bool) {
	j.records++
	j.log.Append(record)
	err := j.log.Write()
	if err == nil && sync {
		err = j.log.Sync()
	}
	if err != nil {
		j.host.Halt(err)
	}
}

// compact replaces the log by the records that fill appends, if it has more than spare new records and has doubled.
func (j *journal) compact(spare int, fill func()) {
	if j.records <= spare || !j.log.Doubled() {
		return
	}
	j.records = 0
	if err := j.log.Replace(fill); err != nil {
		j.host.Halt(err)
	}
}
