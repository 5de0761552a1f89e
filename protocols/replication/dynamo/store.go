package dynamo

import (
	"cmp"
	"maps"
	"slices"

	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/internal/stable"
	"seedbed.example/sim"
)

const logFile = "wal"

// A place is where a node keeps an object: for itself, or as a hint for a home node.
type place struct {
	hint sim.NodeID // 0 for the node's own objects
	key  string
}

func (p place) compare(other place) int {
	return cmp.Or(cmp.Compare(p.hint, other.hint), cmp.Compare(p.key, other.key))
}

type entry struct {
	place
	Object
}

// A store has what a node knows, in memory and on disk. All changes are durable when a
// method returns.
type store struct {
	log     *stable.Log
	entries []entry // sorted by place
	// Known is what the node has seen of all its keys. It knows that a version is
	// obsolete if known covers it and the node doesn't have it.
	known    Context
	requests map[sim.NodeID]uint64 // the number of each client's last write
	starts   uint64                // how often the node has started
	record   []byte
}

// The kinds of records in the log. The last record of a place is the valid one.
const (
	stateRecord  = iota // starts, known and requests
	objectRecord        // the place and the object, after the client and the number of the write, if it was one
)

// openStore reads the store of a node from its disk, and counts the start.
func openStore(host stable.Host, self sim.NodeID) *store {
	s := &store{requests: make(map[sim.NodeID]uint64)}
	s.log = stable.Open(host, logFile, func(record []byte) error { return s.load(record, self) })
	s.starts++
	s.appendState()
	s.log.Sync()
	return s
}

// put stores an object, and the number of the client's write that has changed it, if it
// was one.
func (s *store) put(at place, o Object, client sim.NodeID, number uint64) {
	s.set(at, o, client, number)
	s.appendObject(at, o, client, number)
	s.log.Sync()
}

func (s *store) set(at place, o Object, client sim.NodeID, number uint64) {
	if i, found := s.find(at); found {
		s.entries[i].Object = o
	} else {
		s.entries = slices.Insert(s.entries, i, entry{at, o})
	}
	s.known.Time = max(s.known.Time, o.Context.Time)
	if number > 0 {
		s.requests[client] = number
	}
}

func (s *store) find(at place) (i int, found bool) {
	return slices.BinarySearchFunc(s.entries, at, func(e entry, at place) int { return e.compare(at) })
}

// get returns the object at a place, or the zero one.
func (s *store) get(at place) Object {
	if i, found := s.find(at); found {
		return s.entries[i].Object
	}
	return Object{}
}

// remove removes objects from memory. They are in the log until it is compacted, so they
// can return when the node restarts.
func (s *store) remove(obsolete func(e entry) bool) {
	s.entries = slices.DeleteFunc(s.entries, obsolete)
}

// compact replaces the log by one with a record for each object, if it has more than
// spare outdated records and has doubled since the last time.
func (s *store) compact(spare int) {
	if !s.log.Outgrown(1 + len(s.entries) + spare) {
		return
	}
	s.log.Replace(func() {
		s.appendState()
		for _, e := range s.entries {
			s.appendObject(e.place, e.Object, 0, 0)
		}
	})
}

func (s *store) appendState() {
	b := encoding.AppendUvarint(s.record[:0], stateRecord, s.starts)
	b = appendContext(b, s.known)
	for _, client := range slices.Sorted(maps.Keys(s.requests)) {
		b = encoding.AppendUvarint(b, uint64(client), s.requests[client])
	}
	s.append(b)
}

func (s *store) appendObject(at place, o Object, client sim.NodeID, number uint64) {
	b := encoding.AppendUvarint(s.record[:0], objectRecord, uint64(client), number, uint64(at.hint))
	b = appendContext(encoding.AppendText(b, at.key), o.Context)
	for _, v := range o.Versions {
		b = encoding.AppendUvarint(b, uint64(v.Dot.Node), v.Dot.Count, v.Time, encoding.Bool(v.Deleted))
		b = encoding.AppendText(b, v.Value)
	}
	s.append(b)
}

func (s *store) append(record []byte) {
	s.record = record
	s.log.Append(record)
}

func appendContext(b []byte, c Context) []byte {
	b = encoding.AppendUvarint(b, c.Time, uint64(len(c.Clock)))
	for _, d := range c.Clock {
		b = encoding.AppendUvarint(b, uint64(d.Node), d.Count)
	}
	return b
}

// load applies a record of the log.
func (s *store) load(record []byte, self sim.NodeID) error {
	r := encoding.Reader{Data: record}
	if r.Uvarint() == stateRecord {
		s.starts = r.Uvarint()
		s.known = readContext(&r)
		for len(r.Data) > 0 {
			client := sim.NodeID(r.Uvarint())
			s.requests[client] = r.Uvarint()
		}
		return r.End()
	}
	client, number := sim.NodeID(r.Uvarint()), r.Uvarint()
	at := place{sim.NodeID(r.Uvarint()), r.Text()}
	o := Object{Context: readContext(&r)}
	for len(r.Data) > 0 {
		o.Versions = append(o.Versions, Version{
			Dot: Dot{sim.NodeID(r.Uvarint()), r.Uvarint()}, Time: r.Uvarint(), Deleted: r.Bool(), Value: r.Text(),
		})
	}
	if err := r.End(); err != nil {
		return err
	}
	s.set(at, o, client, number)
	s.known.Clock = s.known.Clock.join(Clock{{self, o.Context.Clock.count(self)}})
	return nil
}

func readContext(r *encoding.Reader) Context {
	c := Context{Time: r.Uvarint()}
	for range r.Count() {
		c.Clock = append(c.Clock, Dot{sim.NodeID(r.Uvarint()), r.Uvarint()})
	}
	return c
}
