package raft

import (
	"maps"
	"slices"

	"seedbed.example/protocols/encoding"
)

// A StateMachine executes the commands of the log, on every server in the same
// order (§2). It must be deterministic.
//
//seedbed:simulated
type StateMachine interface {
	// Apply executes a command and returns its result.
	Apply(command []byte) (result []byte)
	// Query returns the result of a query. It does not change the state.
	Query(query []byte) (result []byte)
	// Snapshot returns the state. Equal states must give equal bytes.
	Snapshot() []byte
	// Restore replaces the state by that of a snapshot.
	Restore(snapshot []byte) error
}

// A session is the last command of a client, so that a command that is sent
// twice is executed once (§8, dissertation 6.3).
type session struct {
	sequence uint64 // of the last command
	result   []byte // of the last command
	used     uint64 // index of the last entry of this session
}

// machine is the replicated state: the state machine and the client sessions.
type machine struct {
	state    StateMachine
	sessions map[uint64]*session // by the index of the entry that opened the session
	limit    int                 // of sessions
	digest   uint64              // of the entries applied so far
}

// apply applies an entry and returns the reply to its client, if it has one.
func (m *machine) apply(e *Entry) Reply {
	m.digest = e.Digest()
	switch e.Kind {
	case openEntry:
		m.open(e.Index)
		return Reply{Status: OK, Session: e.Index}
	case commandEntry:
		return m.command(e)
	case queryEntry:
		return Reply{Status: OK, Result: m.state.Query(e.Command)}
	default:
		return Reply{}
	}
}

// open opens a session. If there are too many, it expires the least recently
// used one.
func (m *machine) open(index uint64) {
	if len(m.sessions) >= m.limit {
		oldest, found := uint64(0), false
		//seedbed:allow the smallest (used, id) does not depend on the order
		for id, s := range m.sessions {
			if o := m.sessions[oldest]; !found || s.used < o.used || s.used == o.used && id < oldest {
				oldest, found = id, true
			}
		}
		delete(m.sessions, oldest)
	}
	m.sessions[index] = &session{used: index}
}

// command executes a client's command unless it has been executed before.
func (m *machine) command(e *Entry) Reply {
	s := m.sessions[e.Session]
	if s == nil {
		return Reply{Status: SessionExpired}
	}
	s.used = e.Index
	switch {
	case e.Sequence == s.sequence:
		return Reply{Status: OK, Result: s.result}
	case e.Sequence < s.sequence:
		return Reply{Status: Rejected} // the client has already received the result
	}
	s.sequence, s.result = e.Sequence, m.state.Apply(e.Command)
	return Reply{Status: OK, Result: s.result}
}

// encode returns the data of a snapshot: the configuration, the sessions and the
// state machine. The last commands of sessions are included if commands is true.
func (m *machine) encode(c Configuration, commands bool) []byte {
	state := m.state.Snapshot()
	b := encoding.AppendBytes(make([]byte, 0, 32+16*len(m.sessions)+len(state)), c.appendTo(make([]byte, 0, 32)))
	b = encoding.AppendUvarint(b, m.digest)
	b = encoding.AppendUvarint(b, uint64(len(m.sessions)))
	for _, id := range slices.Sorted(maps.Keys(m.sessions)) {
		s := *m.sessions[id]
		if !commands {
			s = session{used: s.used}
		}
		b = encoding.AppendUvarint(b, id, s.sequence, s.used)
		b = encoding.AppendBytes(b, s.result)
	}
	return append(b, state...)
}

// decode restores the data of a snapshot, and returns its configuration and the
// digest of the entries that it replaces.
func (m *machine) decode(b []byte) (Configuration, uint64, error) {
	r := encoding.Reader{Data: b}
	config, err := decodeConfiguration(r.Bytes())
	if err != nil {
		return Configuration{}, 0, err
	}
	m.digest = r.Uvarint()
	m.sessions = make(map[uint64]*session)
	for range r.Count() {
		id := r.Uvarint()
		m.sessions[id] = &session{sequence: r.Uvarint(), used: r.Uvarint(), result: r.Bytes()}
	}
	state, err := r.Rest()
	if err != nil {
		return Configuration{}, 0, err
	}
	return config, m.digest, m.state.Restore(state)
}
