package wal

import (
	"errors"
	"fmt"
	"slices"

	"seedbed.example/storage"
)

// A Log is an open write-ahead log.
type Log struct {
	syncs int

	disk   storage.Disk
	name   string
	file   storage.File
	size   int    // of the file, in bytes
	buffer []byte // records that have not been written yet
	synced bool   // all that has been written is durable
	torn   int    // bytes discarded by Open
	base   int    // size after the last Replace; 0 if there was none since Open
}

// Open opens the log with this name and returns its records, after truncating a
// torn write at its end. If there is no log, it creates one with the initial
// records. The returned records are durable.
func Open(disk storage.Disk, name string, initial ...[]byte) (*Log, [][]byte, error) {
	l := &Log{disk: disk, name: name, synced: true, buffer: make([]byte, 0, 256)}
	file, err := disk.Open(name)
	if errors.Is(err, storage.ErrNotExist) {
		return l, initial, l.Replace(func() {
			for _, payload := range initial {
				l.Append(payload)
			}
		})
	}
	if err != nil {
		return nil, nil, err
	}
	// An earlier process may have ended between a rename and the sync of the directory.
	if err := disk.SyncDir(); err != nil {
		return nil, nil, l.failed(err)
	}
	data, err := storage.ReadAll(file)
	if err != nil {
		return nil, nil, err
	}
	records, end, err := parse(data)
	if err != nil {
		return nil, nil, l.failed(err)
	}
	l.file, l.size, l.torn = file, end, len(data)-end
	if l.torn > 0 {
		if err := file.Truncate(int64(end)); err != nil {
			return nil, nil, err
		}
	}
	// An earlier process may have written records without syncing them. If its sync has failed, Linux has marked their
	// pages as clean, and no later sync would write them. Only writing them again makes sure that they are on the disk.
	if end > 0 {
		if _, err := file.WriteAt(data[:end], 0); err != nil {
			return nil, nil, l.failed(err)
		}
	}
	l.synced = false
	return l, records, l.Sync()
}

// Torn returns the number of bytes of a torn write that [Open] has discarded.
func (l *Log) Torn() int { return l.torn }

// Append adds a record to the buffer. It copies the payload.
func (l *Log) Append(payload []byte) { l.buffer = appendRecord(l.buffer, l.size, payload) }

// Pending reports whether there are records in the buffer.
func (l *Log) Pending() bool { return len(l.buffer) > 0 }

// Write writes the buffer to disk. A crash can still lose the records.
func (l *Log) Write() error {
	if len(l.buffer) == 0 {
		return nil
	}
	l.synced = false
	if _, err := l.file.Write(l.buffer); err != nil {
		return l.failed(err)
	}
	l.size += len(l.buffer)
	l.buffer = l.buffer[:0]
	return nil
}

// Doubled reports whether the log is at least twice as large as after the last
// [Log.Replace], or was not replaced since [Open]. If a caller replaces only such
// logs, all replacements together write at most about twice what it appends, even if
// the records never become obsolete.
func (l *Log) Doubled() bool { return l.size >= 2*l.base }

// Sync writes the buffer and makes all records durable. After an error it is unknown
// what is on disk, even if a second Sync succeeds.
func (l *Log) Sync() error {
	l.syncs++
	if err := l.Write(); err != nil || l.synced {
		return err
	}
	if err := l.file.Sync(); err != nil {
		return l.failed(err)
	}
	l.synced = true
	return nil
}

// Replace replaces the log by the records that fill appends, and makes them durable.
// It discards the buffer. After a crash, either the old or the new log is on disk.
func (l *Log) Replace(fill func()) error {
	l.buffer, l.size = l.buffer[:0], 0
	fill()
	file, err := storage.ReplaceFile(l.disk, l.name, l.buffer)
	if err != nil {
		return l.failed(err)
	}
	l.file, l.size, l.base, l.buffer, l.synced = file, len(l.buffer), len(l.buffer), l.buffer[:0], true
	return nil
}

func (l *Log) failed(err error) error { return fmt.Errorf("log %s: %w", l.name, err) }

// parse returns the records up to the end of data or a torn record, and the offset
// after the last one.
func parse(data []byte) (records [][]byte, end int, err error) {
	records = slices.Grow(records, len(data)/32)
	for offset := 0; offset < len(data); {
		payload, next, err := readRecord(data, offset)
		if errors.Is(err, errTorn) {
			return records, offset, nil
		}
		if err != nil {
			return nil, offset, err
		}
		if payload != nil {
			records = append(records, payload)
		}
		offset = next
	}
	return records, len(data), nil
}

// Syncs returns how often [Log.Sync] has been called.
func (l *Log) Syncs() int { return l.syncs }
