package lsm

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/protocols/wal"
	"seedbed.example/storage"
)

// open opens the store on a disk, or creates it. All writes that are in the logs are flushed,
// so that the store begins with new ones.
func open(disk storage.Disk, options *Options, point func(name string)) (*store, error) {
	s := &store{
		disk: disk, options: options, rules: options.Rules, point: point,
		memtable: &memtable{}, levels: make([][]*table, 1), moved: make(map[int][]byte),
	}
	s.reader = cursor{read: &s.counts.ReadBlocks}
	m, err := loadManifest(disk)
	if err != nil {
		return nil, err
	}
	for _, known := range m.tables {
		t, err := openTable(disk, known.number, int(known.index))
		if err != nil {
			return nil, err
		}
		s.levels = append(s.levels, make([][]*table, max(0, known.level+1-len(s.levels)))...)
		s.levels[known.level] = append(s.levels[known.level], t)
	}
	s.flushed, s.written = m.flushed, m.flushed
	for _, number := range m.logs {
		if err := s.replay(number); err != nil {
			return nil, err
		}
	}
	s.durable = s.written
	obsolete, err := disk.List()
	if err != nil {
		return nil, err
	}
	for _, name := range obsolete {
		s.files = max(s.files, fileNumber(name))
	}
	obsolete = slices.DeleteFunc(obsolete, func(name string) bool {
		return name == manifestName || name == newManifest || slices.ContainsFunc(m.tables, func(t manifestTable) bool { return name == tableName(t.number) })
	})
	if s.logs[1], err = s.createLog(); err != nil {
		return nil, err
	}
	s.beginFlush(obsolete...)
	for s.frozen != nil {
		if _, err := s.flushSome(); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// replay adds the writes of a log to the memtable. The last ones may be incomplete: they were
// never acknowledged.
func (s *store) replay(number uint64) error {
	name := logName(number)
	if _, err := s.disk.Open(name); err != nil {
		return missing(name, err)
	}
	records, err := s.rules.ReadLog(s.disk, name)
	if errors.Is(err, wal.ErrCorrupt) {
		return fmt.Errorf("%s: %w", name, errCorrupt)
	}
	if err != nil {
		return err
	}
	for _, record := range records {
		entries, err := decodeEntries(nil, record)
		for _, e := range entries {
			if e.number != s.written+1 {
				return fmt.Errorf("%s: %w: write %d follows write %d", name, errCorrupt, e.number, s.written)
			}
			s.written = e.number
			s.memtable.add(e)
		}
		if err != nil {
			return fmt.Errorf("%s: %w: %w", name, errCorrupt, err)
		}
	}
	return nil
}

// fileNumber returns the number in the name of a table or log, or 0.
func fileNumber(name string) uint64 {
	_, text, _ := strings.Cut(name, " ")
	number, _ := strconv.ParseUint(text, 10, 64)
	return number
}
