package partition

import (
	"fmt"
	"strings"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Messages between clients and servers. Messages are sent by pointer and must not be
// changed afterwards.
type (
	// Request asks a server to execute an operation. The answer is a [history.Output],
	// [Refused] or [Busy].
	Request struct {
		Number uint64 // of the client's requests, from 1
		Input  history.Input
	}
	// Refused says that the server doesn't own the key.
	Refused struct{ Map *Map }
	// Busy says that the server will own the key, but doesn't have all of its shard yet.
	Busy struct{}
)

// Messages between the coordinator and others.
type (
	// Resize changes the set of servers that own shards, which must not be empty. It is
	// ignored if there was one with a greater number. The answer is [Resized], before the
	// shards have moved.
	Resize struct {
		Number  uint64
		Servers []sim.NodeID
	}
	// Resized answers a Resize.
	Resized struct{}
	// Split asks for a boundary between shards. The answer is [Changed].
	Split struct{ At string }
	// Changed has the newest map.
	Changed struct{ Map *Map }
	// Give asks the owner of a shard to move it.
	Give struct {
		Move Move
		Map  *Map
	}
	// Given says that the move is complete.
	Given struct{ Move uint64 }
)

// A Move is a change of the owner of one shard. Its number is the version of the map with
// the new owner.
type Move struct {
	Number uint64
	Span
	From, To sim.NodeID
}

// Messages between servers.
type (
	// Copy has keys of a shard that moves.
	Copy struct {
		Move    Move
		Map     *Map
		Records []*Record
		Upto    uint64 // with this message, the new owner has all changes up to this one
		Last    bool   // the sender has handed the shard over
	}
	// Copied says that a Copy was stored.
	Copied struct {
		Move, Upto uint64
		Last       bool
	}
)

// Size implements [sim.Sized]: the approximate size in bytes.
func (m *Refused) Size() int { return 64 + m.Map.size() }

// Size implements [sim.Sized].
func (m *Changed) Size() int { return 64 + m.Map.size() }

// Size implements [sim.Sized].
func (m *Give) Size() int { return 64 + m.Map.size() }

// Size implements [sim.Sized].
func (m *Copy) Size() int {
	size := 64 + m.Map.size()
	for _, r := range m.Records {
		size += 16 + len(r.Key) + len(r.Value) + 16*len(r.Requests)
	}
	return size
}

func (m *Map) size() int { return 16 * len(m.Shards) }

// The strings are shown in traces.

func (m *Request) String() string { return m.Input.String() }
func (m *Refused) String() string { return fmt.Sprintf("not the owner in map %d", m.Map.Version) }
func (m *Resize) String() string  { return fmt.Sprintf("servers %v", m.Servers) }
func (m *Split) String() string   { return "at " + m.At }
func (m *Changed) String() string { return fmt.Sprintf("map %d", m.Map.Version) }
func (m *Give) String() string    { return m.Move.String() }
func (m *Given) String() string   { return fmt.Sprintf("move %d is complete", m.Move) }
func (m Move) String() string {
	return fmt.Sprintf("move %d: %v, from node %v to node %v", m.Number, m.Span, m.From, m.To)
}

func (m *Copy) String() string {
	records := prose.Texts(m.Records)
	if len(records) == 0 {
		records = []string{"no keys"}
	}
	return fmt.Sprintf("%s of move %d: %s", describePart(m.Last), m.Move.Number, strings.Join(records, ", "))
}

func (m *Copied) String() string {
	return fmt.Sprintf("%s of move %d is on disk", describePart(m.Last), m.Move)
}

func describePart(last bool) string {
	if last {
		return "the last part"
	}
	return "a part"
}

// caption describes the messages that have no String method.
func caption(v any, _ sketch.Names) string {
	switch m := v.(type) {
	case *Busy:
		return "the shard has not arrived yet"
	case *Resized:
		return "the shards will move"
	case history.Output:
		return sketch.Result(m.Value, m.Found, m.Applied)
	}
	return ""
}
