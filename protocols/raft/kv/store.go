package kv

import (
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/raft"
	"seedbed.example/protocols/values"
	"seedbed.example/sim/history"
)

// A Store is the state machine of a key-value store.
type Store struct {
	values values.Map
}

// NewStore returns an empty store.
func NewStore() raft.StateMachine { return &Store{values: make(values.Map)} }

// Apply implements [raft.StateMachine].
func (s *Store) Apply(command []byte) []byte {
	return encodeOutput(s.values.Apply(mustDecode(command)))
}

// Query implements [raft.StateMachine]. It executes every query as a read.
func (s *Store) Query(query []byte) []byte {
	in := mustDecode(query)
	in.F = history.Read
	return encodeOutput(s.values.Apply(in))
}

// Values returns all keys and values. The caller must not change them.
func (s *Store) Values() map[string]string { return s.values }

// Snapshot implements [raft.StateMachine].
func (s *Store) Snapshot() []byte { return s.values.Append(nil) }

// Restore implements [raft.StateMachine].
func (s *Store) Restore(snapshot []byte) error {
	restored, err := values.Parse(snapshot)
	if err == nil {
		s.values = restored
	}
	return err
}

func encodeInput(in history.Input) []byte {
	return values.AppendInput(make([]byte, 0, 4+len(in.Key)+len(in.Value)+len(in.Old)), in)
}

func decodeInput(b []byte) (in history.Input, err error) {
	r := encoding.Reader{Data: b}
	in = values.ReadInput(&r)
	return in, r.End()
}

// mustDecode decodes an operation. It panics if the encoding is invalid, because only
// [Client] encodes operations.
func mustDecode(b []byte) (in history.Input) {
	in, err := decodeInput(b)
	if err != nil {
		panic("kv: " + err.Error())
	}
	return in
}

func encodeOutput(out history.Output) []byte {
	flags := byte(0)
	if out.Found {
		flags |= 1
	}
	if out.Applied {
		flags |= 2
	}
	return append(append(make([]byte, 0, 1+len(out.Value)), flags), out.Value...)
}

func decodeOutput(b []byte) history.Output {
	return history.Output{Found: b[0]&1 != 0, Applied: b[0]&2 != 0, Value: string(b[1:])}
}
