package lsm

import (
	"bytes"
	"slices"

	"seedbed.example/sim"
	"seedbed.example/storage"
)

// A store is the storage engine. After an error it can't be used any more.
type store struct {
	disk    storage.Disk
	options *Options
	rules   *Rules
	point   func(name string) // see [sim.Env.Point]

	notes  sim.Env // nil unless the run is recorded
	synced uint64  // the last write after which the log was in fact synced, for the picture of the cluster

	written uint64   // sequence number of the last write
	durable uint64   // and of the last one that is durable
	readers []uint64 // the snapshots in use

	memtable *memtable
	record   []byte     // the last one written to its log
	frozen   *memtable  // is being flushed, or nil
	logs     [2]logFile // of frozen and memtable; while nothing is flushed, of memtable and the next one

	files      uint64     // the greatest number of a table or log
	levels     [][]*table // the newest first, and in each level too
	flushed    uint64     // the last write that is in a table
	flush      *job
	compaction *job
	moved      map[int][]byte // the last key that levelled compaction has moved out of a level

	reader cursor
	counts Counts
}

// set writes a value, or a tombstone. Readers see it after the next commit.
func (s *store) set(key, value string, deleted bool) error {
	s.written++
	data := append(append(make([]byte, 0, len(key)+len(value)), key...), value...)
	e := entry{key: data[:len(key)], value: data[len(key):], number: s.written, deleted: deleted}
	s.memtable.add(e)
	s.record = e.appendTo(s.record[:0])
	s.log().Append(s.record)
	s.counts.Written += len(data)
	s.counts.Logged += len(s.record)
	return s.log().Write()
}

// commit makes all writes durable, and visible to readers.
func (s *store) commit() error {
	s.point(logWritten)
	log := s.log().Log
	before := log.Syncs()
	if err := s.rules.SyncLog(log); err != nil {
		return err
	}
	s.noteCommit(log.Syncs() - before)
	s.durable = s.written
	s.freeze()
	return nil
}

// log returns the log of the memtable. The next one is created in advance, so that no write has to
// wait for it.
func (s *store) log() logFile {
	if s.frozen != nil {
		return s.logs[1]
	}
	return s.logs[0]
}

// freeze begins to flush the memtable if it is full, unless another one is being flushed.
func (s *store) freeze() {
	if s.memtable.size < s.options.Memtable || s.frozen != nil || s.written > s.durable {
		return
	}
	s.beginFlush(s.logs[0].name())
}

// full reports whether writes must wait for a flush or a compaction.
func (s *store) full() bool {
	const most = 3 // times as many tables as begin a compaction
	return s.frozen != nil && s.memtable.size >= s.options.Memtable ||
		s.options.Compaction != NoCompaction && len(s.levels[0]) >= most*s.options.Fanout
}

// snapshot returns the sequence number of the newest write that readers see. Its version of
// the data is kept until release.
func (s *store) snapshot() uint64 {
	at := s.visible()
	s.readers = append(s.readers, at)
	return at
}

func (s *store) release(at uint64) {
	if i := slices.Index(s.readers, at); i >= 0 {
		s.readers = slices.Delete(s.readers, i, i+1)
	}
}

func (s *store) visible() uint64 { return s.rules.Visible(s.written, s.durable) }

func (s *store) oldestReader() uint64 {
	oldest := s.visible()
	for _, at := range s.readers {
		oldest = min(oldest, at)
	}
	return oldest
}

// get returns the value of a key in a snapshot. The newest version is in the first place that
// has the key.
func (s *store) get(name string, at uint64) (value string, found bool, err error) {
	key := []byte(name)
	s.counts.Reads++
	for _, m := range [...]*memtable{s.memtable, s.frozen} {
		if m == nil {
			continue
		}
		if i := search(m.entries, key, at); i < len(m.entries) && bytes.Equal(m.entries[i].key, key) {
			return string(m.entries[i].value), !m.entries[i].deleted, nil
		}
	}
	hash := hashKey(key)
	for _, tables := range s.levels {
		for _, t := range tables {
			if !t.covers(key) || !t.filter.mayContain(hash) {
				continue
			}
			if err := s.reader.seek(t, key, at); err != nil {
				return "", false, err
			}
			if left := s.reader.entries; len(left) > 0 && bytes.Equal(left[0].key, key) {
				return string(left[0].value), !left[0].deleted, nil
			}
		}
	}
	return "", false, nil
}

// A Row is a key with its value.
type Row struct{ Key, Value string }

// scan returns the first rows of a snapshot, at most limit, whose keys are not before from.
func (s *store) scan(from string, limit int, at uint64) (rows []Row, err error) {
	key, all := []byte(from), merge{}
	s.counts.Scans++
	for _, m := range [...]*memtable{s.memtable, s.frozen} {
		if m != nil {
			all.add(&cursor{entries: m.entries[search(m.entries, key, unread):]})
		}
	}
	for _, tables := range s.levels {
		for _, t := range tables {
			if bytes.Compare(t.largest(), key) < 0 {
				continue
			}
			c := &cursor{read: &s.counts.ScanBlocks}
			if err := c.seek(t, key, unread); err != nil {
				return nil, err
			}
			all.add(c)
		}
	}
	var last []byte // the last key of which the right version was found
	for len(rows) < limit {
		e, err := all.next()
		if e == nil || err != nil {
			return rows, err
		}
		if e.number > at || last != nil && bytes.Equal(e.key, last) {
			continue
		}
		last = append(last[:0], e.key...)
		if !e.deleted {
			rows = append(rows, Row{string(e.key), string(e.value)})
		}
	}
	return rows, nil
}
