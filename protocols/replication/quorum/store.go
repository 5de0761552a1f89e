package quorum

import (
	"maps"
	"slices"

	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

// logFile is a log of versions. The last record of a key is the valid one.
const logFile = "wal"

// A store has the versions of a replica, in memory and on disk.
type store struct {
	log      *stable.Log
	versions map[string]Version
	record   []byte
}

// openStore reads the store from disk.
func openStore(host stable.Host) *store {
	s := &store{versions: make(map[string]Version)}
	s.log = stable.Open(host, logFile, func(record []byte) error {
		key, version, err := decode(record)
		if err == nil {
			s.versions[key] = version
		}
		return err
	})
	return s
}

// set writes a version without a sync: a crash may still lose it.
func (s *store) set(key string, version Version) {
	s.versions[key] = version
	s.append(key, version)
	s.log.Write()
}

func (s *store) append(key string, version Version) {
	s.record = encode(s.record[:0], key, version)
	s.log.Append(s.record)
}

// compact replaces the log by one with a record for each key, if it has more
// than spare outdated records and has doubled since the last time.
func (s *store) compact(spare int) {
	if !s.log.Outgrown(len(s.versions) + spare) {
		return
	}
	s.log.Replace(func() {
		for _, key := range slices.Sorted(maps.Keys(s.versions)) {
			s.append(key, s.versions[key])
		}
	})
}

// encode appends a record: the key, the timestamp, and the value.
func encode(b []byte, key string, v Version) []byte {
	b = encoding.AppendText(b, key)
	b = encoding.AppendUvarint(b, v.Number, uint64(v.Writer.Client), v.Writer.Incarnation)
	return append(b, v.Value...)
}

func decode(record []byte) (string, Version, error) {
	r := encoding.Reader{Data: record}
	key := r.Text()
	timestamp := Timestamp{r.Uvarint(), Writer{sim.NodeID(r.Uvarint()), r.Uvarint()}}
	value, err := r.Rest()
	if err != nil {
		return "", Version{}, err
	}
	return key, Version{timestamp, string(value)}, nil
}
