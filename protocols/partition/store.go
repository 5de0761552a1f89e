package partition

import (
	"fmt"
	"slices"
	"strings"

	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

// A Record is what a server has of a key.
type Record struct {
	Key, Value string
	Found      bool       // false if the key was deleted
	Change     uint64     // number of the last change
	Requests   []Executed // the last of each client that has changed the key

	position string
}

// Executed is a request that was executed. If it arrives again, it only gets its answer.
type Executed struct {
	Client  sim.NodeID
	Number  uint64
	Applied bool // the answer to a CAS
}

// clone returns a copy for a message, or of one.
func (r *Record) clone() *Record {
	c := *r
	c.Requests = slices.Clone(r.Requests)
	return &c
}

// String returns a text such as `x="a"`.
func (r *Record) String() string {
	if !r.Found {
		return r.Key + " deleted"
	}
	return fmt.Sprintf("%s=%q", r.Key, r.Value)
}

// A state is what a server knows about shards.
type state struct {
	owned  Shards // those of the server itself; the others have no owner
	known  *Map   // the newest that the server has seen
	done   uint64 // the last move that the server has completed
	handed *Move  // the server has stopped to serve this shard, and sends it to its new owner
	change uint64 // number of the last change of a record
}

// A store has the records and the state of a server, in memory and on disk. The log has
// changes of both; the last of each record is the valid one.
type store struct {
	state
	log     *stable.Log
	records []*Record // sorted by position, and then by key
	entry   []byte
}

// Kinds of entries in the log.
const (
	recordEntry = iota
	stateEntry
	dropEntry // of the records in a span
)

// openStore reads a store from disk. If there is none, it has this state.
func openStore(host stable.Host, first state, position func(key string) string) *store {
	s := &store{state: first}
	redo := func(entry []byte) error {
		r := encoding.Reader{Data: entry}
		switch r.Uvarint() {
		case recordEntry:
			record := readRecord(&r)
			record.position = position(record.Key)
			s.insert(record)
		case stateEntry:
			s.state = readState(&r)
		case dropEntry:
			s.remove(Span{r.Text(), r.Text()})
		}
		return r.End()
	}
	s.log = stable.Open(host, "log", redo, appendState(nil, &first))
	return s
}

// at returns the index of a key, or where it would be.
func (s *store) at(position, key string) (i int, found bool) {
	return slices.BinarySearchFunc(s.records, position, func(r *Record, position string) int {
		if c := strings.Compare(r.position, position); c != 0 {
			return c
		}
		return strings.Compare(r.Key, key)
	})
}

// in returns the records in a span.
func (s *store) in(span Span) []*Record {
	begin, _ := s.at(span.Begin, "")
	end := len(s.records)
	if span.End != "" {
		end, _ = s.at(span.End, "")
	}
	return s.records[begin:end]
}

func (s *store) insert(r *Record) {
	s.change = max(s.change, r.Change)
	if i, found := s.at(r.position, r.Key); found {
		s.records[i] = r
	} else {
		s.records = slices.Insert(s.records, i, r)
	}
}

func (s *store) remove(span Span) {
	begin, _ := s.at(span.Begin, "")
	s.records = slices.Delete(s.records, begin, begin+len(s.in(span)))
}

// put changes a record, in memory and in the buffer of the log.
func (s *store) put(r *Record) {
	s.insert(r)
	s.append(appendRecord(s.entry[:0], r))
}

// drop removes the records in a span.
func (s *store) drop(span Span) {
	s.remove(span)
	s.append(encoding.AppendText(encoding.AppendText(append(s.entry[:0], dropEntry), span.Begin), span.End))
}

// keepState adds the state to the buffer of the log.
func (s *store) keepState() { s.append(appendState(s.entry[:0], &s.state)) }

func (s *store) append(entry []byte) {
	s.log.Append(entry)
	s.entry = entry
}

// sync makes all changes durable. If the log has more than spare obsolete entries, it
// writes a new one.
func (s *store) sync(spare int) {
	if !s.log.Outgrown(len(s.records) + spare) {
		s.log.Sync()
		return
	}
	s.log.Replace(func() {
		s.keepState()
		for _, r := range s.records {
			s.append(appendRecord(s.entry[:0], r))
		}
	})
}

func appendRecord(b []byte, r *Record) []byte {
	b = encoding.AppendText(encoding.AppendText(append(b, recordEntry), r.Key), r.Value)
	b = encoding.AppendUvarint(b, encoding.Bool(r.Found), r.Change, uint64(len(r.Requests)))
	for _, c := range r.Requests {
		b = encoding.AppendUvarint(b, uint64(c.Client), c.Number, encoding.Bool(c.Applied))
	}
	return b
}

func readRecord(r *encoding.Reader) *Record {
	record := &Record{Key: r.Text(), Value: r.Text(), Found: r.Bool(), Change: r.Uvarint()}
	for range r.Count() {
		record.Requests = append(record.Requests, Executed{sim.NodeID(r.Uvarint()), r.Uvarint(), r.Bool()})
	}
	return record
}

func appendState(b []byte, s *state) []byte {
	b = encoding.AppendUvarint(append(b, stateEntry), s.done, s.change)
	b = appendMap(appendMap(b, &Map{Shards: s.owned}), s.known)
	if s.handed == nil {
		return appendMove(b, Move{})
	}
	return appendMove(b, *s.handed)
}

func readState(r *encoding.Reader) state {
	s := state{done: r.Uvarint(), change: r.Uvarint(), owned: readMap(r).Shards, known: readMap(r)}
	if m := readMove(r); m.Number > 0 {
		s.handed = &m
	}
	return s
}

func appendMap(b []byte, m *Map) []byte {
	b = encoding.AppendUvarint(b, m.Version, uint64(len(m.Shards)))
	for _, one := range m.Shards {
		b = encoding.AppendUvarint(encoding.AppendText(b, one.Begin), uint64(one.Owner))
	}
	return b
}

func readMap(r *encoding.Reader) *Map {
	m := &Map{Version: r.Uvarint(), Shards: make(Shards, r.Count())}
	for i := range m.Shards {
		m.Shards[i] = Shard{r.Text(), sim.NodeID(r.Uvarint())}
	}
	return m
}

func appendMove(b []byte, m Move) []byte {
	b = encoding.AppendText(encoding.AppendText(encoding.AppendUvarint(b, m.Number), m.Begin), m.End)
	return encoding.AppendUvarint(b, uint64(m.From), uint64(m.To))
}

func readMove(r *encoding.Reader) Move {
	return Move{r.Uvarint(), Span{r.Text(), r.Text()}, sim.NodeID(r.Uvarint()), sim.NodeID(r.Uvarint())}
}
