package replog

import (
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/wal"
	"seedbed.example/storage"
)

// A Snapshot replaces the entries up to a position by the state that results from
// them (§7).
type Snapshot struct {
	Position
	Digest uint64 // of the log up to Position
	Data   []byte // the state, encoded by the protocol
}

// SnapshotAt returns a snapshot of the entries up to index. Data is the state that
// results from them.
func (l *Log) SnapshotAt(index uint64, data []byte) *Snapshot {
	term, _ := l.Term(index)
	digest, _ := l.Digest(index)
	return &Snapshot{Position{term, index}, digest, data}
}

// encode appends the encoding that [decodeSnapshot] decodes.
func (s *Snapshot) encode(b []byte) []byte {
	return encoding.AppendBytes(encoding.AppendUvarint(b, s.Index, s.Term, s.Digest), s.Data)
}

// decodeSnapshot decodes a snapshot.
func decodeSnapshot(b []byte) (*Snapshot, error) {
	r := encoding.Reader{Data: b}
	s := &Snapshot{}
	s.Index, s.Term, s.Digest, s.Data = r.Uvarint(), r.Uvarint(), r.Uvarint(), r.Bytes()
	return s, r.End()
}

// loadSnapshot returns the snapshot on disk, or nil if there is none.
func loadSnapshot(disk storage.Disk) (*Snapshot, error) {
	payload, err := wal.Load(disk, SnapshotName)
	if payload == nil || err != nil {
		return nil, err
	}
	return decodeSnapshot(payload)
}
