package transaction

import (
	"maps"
	"slices"
	"sort"

	"seedbed.example/protocols/encoding"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// The records in the log of a shard.
const (
	checkpointRecord = iota // replaces all records before it
	preparedRecord
	committedRecord
	abortedRecord
)

// A store is the durable state of a shard, except for the branches that are prepared.
type store struct {
	clock uint64 // logical (Lamport 1978)
	lists map[string]*list
	last  map[sim.NodeID]uint64 // number of each client's last transaction that was committed
}

// A list has the elements that are committed, each with the time of its transaction.
type list struct {
	elements []string
	times    []uint64
}

// changed returns the time of the last change.
func (l *list) changed() uint64 {
	if len(l.times) == 0 {
		return 0
	}
	return l.times[len(l.times)-1]
}

// length returns how many elements the list had at a time.
func (l *list) length(at uint64) int {
	return sort.Search(len(l.times), func(i int) bool { return l.times[i] > at })
}

// list returns a list, which may be empty.
func (s *store) list(key string) *list {
	l := s.lists[key]
	if l == nil {
		l = &list{}
		s.lists[key] = l
	}
	return l
}

// apply adds the elements of a transaction that is committed.
func (s *store) apply(b *branch, at uint64) {
	s.last[b.ID.Client] = max(s.last[b.ID.Client], b.ID.Number)
	for _, step := range b.Steps {
		if step.F == history.Append {
			l := s.list(step.Key)
			l.elements, l.times = append(l.elements, step.Value), append(l.times, at)
		}
	}
}

// savePrepared makes a branch durable, with its locks.
func (s *Shard) savePrepared(b *branch) { s.save(b.encode(), true) }

// saveCommitted makes a commit durable, unless a planted mistake prevents that.
func (s *Shard) saveCommitted(m *Commit) {
	s.save(encoding.AppendUvarint(nil, committedRecord, uint64(m.ID.Client), m.ID.Number, m.Time), s.rules.SyncBeforeAck)
}

// saveAborted writes that a branch is aborted.
func (s *Shard) saveAborted(id ID) {
	s.save(encoding.AppendUvarint(nil, abortedRecord, uint64(id.Client), id.Number), false)
}

// saveCheckpoint replaces the log by a checkpoint and the branches that are prepared, if it has grown enough.
func (s *Shard) saveCheckpoint() {
	s.compact(s.options.Compact, func() {
		s.log.Append(s.checkpoint())
		for _, b := range s.branches {
			if b.prepared {
				s.log.Append(b.encode())
			}
		}
	})
}

// recover reads the log.
func (s *Shard) recover() {
	s.lists, s.last = make(map[string]*list), make(map[sim.NodeID]uint64)
	s.replay(s.env, s.redo)
	for _, b := range s.branches {
		s.env.Log("recovers %v, which is prepared", b.ID)
		for _, step := range b.Steps {
			s.answer(b, step)
		}
		b.recovered = true
	}
}

// redo repeats what a record says.
func (s *Shard) redo(r *encoding.Reader) error {
	switch r.Uvarint() {
	case checkpointRecord:
		s.readCheckpoint(r)
	case preparedRecord:
		b, err := readBranch(r)
		if err != nil {
			return err
		}
		b.arrived = s.env.Elapsed()
		s.branches, s.clock = append(s.branches, b), max(s.clock, b.time)
	case committedRecord:
		id, at := readID(r), r.Uvarint()
		if b := s.branch(id); b != nil {
			s.clock = max(s.clock, at)
			s.apply(b, at)
			s.remove(b)
		}
	case abortedRecord:
		if b := s.branch(readID(r)); b != nil {
			s.remove(b)
		}
	}
	return nil
}

// checkpoint encodes the store.
func (s *store) checkpoint() []byte {
	b := encoding.AppendUvarint(make([]byte, 0, 512), checkpointRecord, s.clock, uint64(len(s.last)))
	for _, client := range slices.Sorted(maps.Keys(s.last)) {
		b = encoding.AppendUvarint(b, uint64(client), s.last[client])
	}
	b = encoding.AppendUvarint(b, uint64(len(s.lists)))
	for _, key := range slices.Sorted(maps.Keys(s.lists)) {
		l := s.lists[key]
		b = encoding.AppendUvarint(encoding.AppendText(b, key), uint64(len(l.elements)))
		for i, element := range l.elements {
			b = encoding.AppendUvarint(encoding.AppendText(b, element), l.times[i])
		}
	}
	return b
}

func (s *store) readCheckpoint(r *encoding.Reader) {
	s.clock = r.Uvarint()
	for range r.Count() {
		client := sim.NodeID(r.Uvarint())
		s.last[client] = r.Uvarint()
	}
	for range r.Count() {
		l := s.list(r.Text())
		for range r.Count() {
			l.elements, l.times = append(l.elements, r.Text()), append(l.times, r.Uvarint())
		}
	}
}

func (b *branch) encode() []byte {
	steps := history.Transaction(b.Steps...).Value
	record := encoding.AppendUvarint(make([]byte, 0, 24+len(steps)), preparedRecord,
		uint64(b.ID.Client), b.ID.Number, b.Age, b.Snapshot, b.time, uint64(b.coordinator))
	return encoding.AppendText(encoding.AppendList(record, b.Participants), steps)
}

func readBranch(r *encoding.Reader) (b *branch, err error) {
	m := &Prepare{ID: readID(r), Age: r.Uvarint(), Snapshot: r.Uvarint()}
	b = &branch{Prepare: m, prepared: true, time: r.Uvarint(), coordinator: sim.NodeID(r.Uvarint())}
	m.Participants = encoding.ReadList[sim.NodeID](r)
	m.Steps, err = history.ParseSteps(r.Text())
	return b, err
}

func readID(r *encoding.Reader) ID { return ID{sim.NodeID(r.Uvarint()), r.Uvarint()} }
