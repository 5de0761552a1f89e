package lock

import (
	"fmt"
	"time"

	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A Request asks a worker to execute an operation. The answer is a [history.Output].
type Request struct {
	Number uint64 // of the client's requests, from 1
	Input  history.Input
}

// Acquire asks the lock server for a lock.
type Acquire struct{ Lock string }

// Granted is the answer to an [Acquire] that got the lock.
type Granted struct {
	Token uint64        // the fencing token
	Lease time.Duration // how long the lock is held, from when the request was sent
}

// Denied is the answer to an [Acquire] if another node holds the lock.
type Denied struct{}

// Release gives a lock back before its lease ends.
type Release struct {
	Lock  string
	Token uint64
}

// Load asks the resource for the value of a key.
type Load struct {
	Key   string
	Token uint64
}

// Loaded is the answer to a [Load].
type Loaded struct {
	Value string
	Found bool
}

// Store replaces the value of a key.
type Store struct {
	Key, Value string
	Token      uint64
	Client     sim.NodeID // whose request this is
	Number     uint64     // of that request
}

// Stored is the answer to a [Store].
type Stored struct{}

// Refused is the answer to a [Load] or [Store] whose token is too old.
type Refused struct {
	Newest uint64 // token that the resource has seen
}

// The strings are shown in traces.

func (m *Request) String() string { return m.Input.String() }
func (m *Acquire) String() string { return "lock " + m.Lock }
func (m *Granted) String() string {
	return fmt.Sprintf("token %d, with a lease of %v", m.Token, m.Lease)
}
func (m *Release) String() string { return fmt.Sprintf("lock %s with token %d", m.Lock, m.Token) }
func (m *Load) String() string    { return fmt.Sprintf("%s with token %d", m.Key, m.Token) }
func (m *Store) String() string   { return fmt.Sprintf("%s = %q with token %d", m.Key, m.Value, m.Token) }
func (m *Refused) String() string { return fmt.Sprintf("the newest token is %d", m.Newest) }
func (m *Loaded) String() string {
	if !m.Found {
		return "no value"
	}
	return fmt.Sprintf("the value is %q", m.Value)
}

// caption describes the messages that have no String method.
func caption(v any, _ sketch.Names) string {
	switch m := v.(type) {
	case *Denied:
		return "another worker holds the lock"
	case *Stored:
		return "the value is on disk"
	case history.Output:
		return sketch.Result(m.Value, m.Found, m.Applied)
	}
	return ""
}
