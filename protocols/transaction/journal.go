package transaction

import (
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

// A journal is the write-ahead log of a shard or a coordinator.
type journal struct {
	log   *stable.Log
	kept  int  // records that the last compaction has left
	heard bool // the server's Env keeps what is logged
}

// replay opens the log, and calls redo with each record.
func (j *journal) replay(env sim.Env, redo func(*encoding.Reader) error) {
	j.heard = !narrate.DiscardsLog(env)
	j.log = stable.Open(env, "wal", func(record []byte) error {
		r := encoding.Reader{Data: record}
		if err := redo(&r); err != nil {
			return err
		}
		return r.End()
	})
}

// save writes a record, and makes it durable if sync is true.
func (j *journal) save(record []byte, sync bool) {
	j.log.Append(record)
	j.log.Write()
	if sync {
		j.log.Sync()
	}
}

// compact replaces the log by the records that fill appends, if it has more than spare new records and has doubled.
func (j *journal) compact(spare int, fill func()) {
	if j.log.Outgrown(j.kept + spare) {
		j.log.Replace(fill)
		j.kept = j.log.Len()
	}
}
