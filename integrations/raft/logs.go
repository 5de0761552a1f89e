package raft

import (
	"os"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
	wal "github.com/hashicorp/raft-wal"
)

// A logStore has the log and the term of a server.
type logStore interface {
	raft.LogStore
	raft.StableStore
}

// openLogs opens raft-wal with files of a size, or bbolt if that is 0.
func openLogs(segment int) (logStore, error) {
	if segment == 0 {
		return raftboltdb.NewBoltStore("/raft.db")
	}
	if err := os.MkdirAll("/raft.db", 0o700); err != nil {
		return nil, err
	}
	logs, err := wal.Open("/raft.db", wal.WithSegmentSize(segment), wal.WithLogger(hclog.NewNullLogger()))
	return failStop{logs}, err
}

// failStop ends the server if its log can't be written, so that it starts again with what is on its disk. The panic
// is a violation unless the disk has returned an error to this process.
type failStop struct{ logStore }

// StoreLogs implements [raft.LogStore].
func (f failStop) StoreLogs(entries []*raft.Log) error {
	if err := f.logStore.StoreLogs(entries); err != nil {
		panic(err)
	}
	return nil
}
