package lsm

import (
	"errors"
	"fmt"

	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/wal"
	"seedbed.example/storage"
)

// A manifest says what belongs to the store. The files are complete and durable.
type manifest struct {
	flushed uint64   // the last write that is in a table
	logs    []uint64 // have the writes after it, in this order
	tables  []manifestTable
}

type manifestTable struct {
	level         int
	number, index uint64 // the file, and where the index of the table begins
}

const (
	manifestName = "manifest"
	newManifest  = "manifest.new"
)

// A logFile has the writes of a memtable, each in a record.
type logFile struct {
	number uint64
	*wal.Log
}

func logName(number uint64) string { return fmt.Sprint("log ", number) }

func (l logFile) name() string { return logName(l.number) }

func (s *store) createLog() (logFile, error) {
	s.files++
	log, _, err := wal.Open(s.disk, logName(s.files))
	return logFile{s.files, log}, err
}

// install atomically replaces the manifest by one with the current tables and logs.
func (s *store) install() error {
	b := encoding.AppendUvarint(beginFrame(nil), s.flushed, s.logs[0].number, s.logs[1].number)
	for level, tables := range s.levels {
		for _, t := range tables {
			b = encoding.AppendUvarint(b, uint64(level), t.number, uint64(t.blocksEnd()))
		}
	}
	endFrame(b)
	file, err := s.disk.Create(newManifest)
	if err != nil {
		return err
	}
	if _, err := file.Write(b); err != nil {
		return err
	}
	if err := s.rules.SyncManifest(file); err != nil {
		return err
	}
	s.point(manifestWritten)
	if err := s.disk.Rename(newManifest, manifestName); err != nil {
		return err
	}
	s.point(manifestRenamed)
	return s.rules.SyncDirectory(s.disk)
}

// loadManifest reads the manifest. There is none if the store is new, or if there was a crash
// when it was created.
func loadManifest(disk storage.Disk) (m manifest, err error) {
	file, err := disk.Open(manifestName)
	if errors.Is(err, storage.ErrNotExist) {
		return m, nil
	}
	if err != nil {
		return m, err
	}
	data, err := storage.ReadAll(file)
	if err != nil {
		return m, err
	}
	r := encoding.Reader{Data: readFrame(data)}
	m.flushed, m.logs = r.Uvarint(), []uint64{r.Uvarint(), r.Uvarint()}
	for len(r.Data) > 0 {
		m.tables = append(m.tables, manifestTable{int(r.Uvarint()), r.Uvarint(), r.Uvarint()})
	}
	if r.End() != nil {
		return m, fmt.Errorf("%s: %w", manifestName, errCorrupt)
	}
	return m, nil
}

// missing returns the error for a file that the manifest refers to and that can't be opened.
func missing(name string, err error) error {
	if errors.Is(err, storage.ErrNotExist) {
		return fmt.Errorf("%s is missing: %w", name, errCorrupt)
	}
	return err
}
