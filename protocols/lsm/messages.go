package lsm

import (
	"fmt"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/record/sketch"
	"seedbed.example/sim/history"
)

// Connect asks for the incarnation of the server, which is another one after each start.
type Connect struct{}

// Connected is the answer to a [Connect].
type Connected struct{ Incarnation uint64 }

// A Request has an operation of a client. The server handles each number once, and those of a
// client in ascending order, as a connection would.
type Request struct {
	Incarnation uint64 // from Connected
	Number      uint64
	Input       history.Input // a read, write or delete
	Scan        *Scan         // instead of Input
}

// A Scan asks for the next rows of a snapshot.
type Scan struct {
	From     string // the first key
	Limit    int    // how many rows
	Snapshot uint64 // 0 for a new one
	Single   bool   // the client needs no rows after these
}

// An Answer is the answer to a read, write or delete.
type Answer struct{ Output history.Output }

// A Page is the answer to a [Scan].
type Page struct {
	Rows     []Row
	Snapshot uint64
	Last     bool // there are no more rows
}

// Closed is the answer to a request for an earlier incarnation of the server. The request may
// have taken effect before the server restarted.
type Closed struct{}

// Size implements [sim.Sized]: the approximate size in bytes.
func (m *Request) Size() int { return 64 + len(m.Input.Key) + len(m.Input.Value) }

// The strings are shown in traces.

func (m *Connected) String() string { return fmt.Sprintf("incarnation %d", m.Incarnation) }

func (m *Request) String() string {
	if m.Scan != nil {
		return fmt.Sprintf("scan %s from %q", prose.Count(m.Scan.Limit, "row"), m.Scan.From)
	}
	return shorten(m.Input.String())
}

func (m *Answer) String() string {
	return shorten(sketch.Result(m.Output.Value, m.Output.Found, false))
}

func (m *Page) String() string {
	return fmt.Sprintf("%s as of write %d", prose.Count(len(m.Rows), "row"), m.Snapshot)
}

func (*Connect) String() string { return "a new connection" }
func (*Closed) String() string  { return "the server has restarted" }

// shorten returns the beginning of a text.
func shorten(text string) string {
	const most = 40
	if len(text) <= most {
		return text
	}
	return fmt.Sprintf("%s... (%d bytes)", text[:most], len(text))
}
