package replog

import (
	"errors"
	"fmt"

	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/wal"
	"seedbed.example/storage"
)

// Names of the files of a store.
const (
	LogName      = "wal"
	SnapshotName = "snapshot"
)

// Kinds of records in the write-ahead log. An entry replaces the entry with the
// same index and all after it. Of the other kinds, the last record counts.
const (
	baseRecord     = iota // where the log starts
	metadataRecord        // other persistent state of the protocol
	entryRecord
)

// A Store is a log in memory and on disk. Changes are written to disk by
// [Store.Write] and made durable by [Store.Sync].
type Store struct {
	Log
	disk     storage.Disk
	wal      *wal.Log
	snapshot *Snapshot
	metadata []byte
	record   []byte // buffer for encoding
}

// Open opens the store on a disk, or creates an empty one with this metadata. What
// it returns is durable. It returns an error if data is missing or corrupt.
func Open(disk storage.Disk, metadata []byte) (*Store, error) {
	s := &Store{disk: disk, record: make([]byte, 0, 64)}
	var err error
	if s.snapshot, err = loadSnapshot(disk); err != nil {
		return nil, err
	}
	if _, err := disk.Open(LogName); s.snapshot != nil && errors.Is(err, storage.ErrNotExist) {
		return nil, fmt.Errorf("write-ahead log is missing, but there is a snapshot up to %v", s.snapshot.Position)
	}
	log, records, err := wal.Open(disk, LogName, encodeBase(nil, Position{}), append([]byte{metadataRecord}, metadata...))
	if err != nil {
		return nil, err
	}
	s.wal, s.entries = log, make([]Entry, 0, len(records)+8)
	for i, record := range records {
		if err := s.replay(record); err != nil {
			return nil, fmt.Errorf("record %d of the write-ahead log: %w", i+1, err)
		}
	}
	return s, s.alignWithSnapshot()
}

// replay applies a record of the write-ahead log.
func (s *Store) replay(record []byte) error {
	r := encoding.Reader{Data: record}
	switch kind := r.Uvarint(); kind {
	case baseRecord:
		s.base = Position{Index: r.Uvarint(), Term: r.Uvarint()}
	case metadataRecord:
		s.metadata, r.Data = append(s.metadata[:0], r.Data...), nil
	case entryRecord:
		e := readEntry(&r)
		if e.Index <= s.base.Index || e.Index > s.LastIndex()+1 {
			return fmt.Errorf("entry %v does not follow %v", e, s.Last())
		}
		if e.Index <= s.LastIndex() {
			s.truncate(e.Index - 1)
		}
		s.append(e)
	default:
		return fmt.Errorf("unknown record kind %d", kind)
	}
	return r.End()
}

// alignWithSnapshot makes the log start after the snapshot. That is necessary after
// a crash between [Store.Save] and [Store.Compact].
func (s *Store) alignWithSnapshot() error {
	switch {
	case s.snapshot == nil && s.base.Index > 0:
		return fmt.Errorf("snapshot up to %v is missing: the log starts after it", s.base)
	case s.snapshot == nil:
		return nil
	case s.snapshot.Index < s.base.Index:
		return fmt.Errorf("the log starts after %v, but the snapshot ends at %v", s.base, s.snapshot.Position)
	}
	aligned := s.snapshot.Position == s.base
	s.compact(s.snapshot.Position, s.snapshot.Digest)
	for i := range s.entries { // replay did not know the digest of the snapshot
		before, _ := s.Digest(s.entries[i].Index - 1)
		s.entries[i].digest = s.entries[i].chain(before)
	}
	if aligned {
		return nil
	}
	return s.rewrite()
}

// Torn returns the number of bytes of a torn write that [Open] has discarded.
func (s *Store) Torn() int { return s.wal.Torn() }

// Snapshot returns the latest snapshot, or nil if there is none.
func (s *Store) Snapshot() *Snapshot { return s.snapshot }

// Metadata returns the current metadata. It is valid until the next
// [Store.SetMetadata].
func (s *Store) Metadata() []byte { return s.metadata }

// SetMetadata replaces the metadata: persistent state of the protocol that is not
// in the log, such as Raft's term and vote.
func (s *Store) SetMetadata(metadata []byte) {
	s.metadata = append(s.metadata[:0], metadata...)
	s.record = append(append(s.record[:0], metadataRecord), metadata...)
	s.wal.Append(s.record)
}

// Append appends an entry, which must have the next index, and returns a pointer to
// it in the log.
func (s *Store) Append(e Entry) *Entry {
	stored := s.append(e)
	s.write(stored)
	return stored
}

// Truncate deletes all entries after index. On disk they remain until the next
// entry is written, so they may reappear after a crash.
func (s *Store) Truncate(index uint64) { s.truncate(index) }

// Pending reports whether there are changes that have not been written to disk.
func (s *Store) Pending() bool { return s.wal.Pending() }

// Write writes all changes to disk. A crash can still lose them.
func (s *Store) Write() error { return s.wal.Write() }

// Sync writes all changes to disk and makes them durable. After an error it is not
// known what is on disk, and the store must not be used any more.
func (s *Store) Sync() error { return s.wal.Sync() }

// Save makes a snapshot durable and replaces the previous one. The caller then
// calls [Store.Compact].
func (s *Store) Save(snapshot *Snapshot) error {
	if snapshot.Index < s.base.Index {
		// Compact first: a crash between the two must not leave a log that
		// starts after the snapshot.
		s.compact(snapshot.Position, snapshot.Digest)
		if err := s.rewrite(); err != nil {
			return err
		}
	}
	s.record = snapshot.encode(s.record[:0])
	if err := wal.Save(s.disk, SnapshotName, s.record); err != nil {
		return err
	}
	s.snapshot = snapshot
	return nil
}

// Compact deletes the entries that the snapshot has replaced. If the log does not
// have the snapshot's last entry, it deletes all entries. Afterwards everything is
// durable.
func (s *Store) Compact() error {
	s.compact(s.snapshot.Position, s.snapshot.Digest)
	return s.rewrite()
}

// rewrite replaces the write-ahead log by one with the current state.
func (s *Store) rewrite() error {
	return s.wal.Replace(func() {
		s.record = encodeBase(s.record[:0], s.base)
		s.wal.Append(s.record)
		s.record = append(append(s.record[:0], metadataRecord), s.metadata...)
		s.wal.Append(s.record)
		for i := range s.entries {
			s.write(&s.entries[i])
		}
	})
}

func (s *Store) write(e *Entry) {
	s.record = e.encode(append(s.record[:0], entryRecord))
	s.wal.Append(s.record)
}

func encodeBase(b []byte, p Position) []byte {
	return encoding.AppendUvarint(b, baseRecord, p.Index, p.Term)
}
