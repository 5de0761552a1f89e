package etcdraft

import (
	"fmt"
	"regexp"
	"strings"

	"seedbed.example/protocols/encoding"
)

// A Library is a version of etcd's Raft.
//
//seedbed:simulated
type Library interface {
	// Initial returns the record with which the log of each server begins.
	Initial(voters, learners []uint64) []byte
	// Open starts a server with the records of its log. It also returns the last snapshot of the store in it, and the
	// index of its last entry.
	Open(s Settings, records [][]byte) (r Raft, snapshot []byte, index uint64)
}

// A Raft is one server's RawNode with its MemoryStorage.
//
//seedbed:simulated
type Raft interface {
	Tick()
	Step(m any) // a Message's Body
	Propose(data []byte)
	TransferLeader(to uint64)
	ReportLostSnapshot(to uint64)
	Change(c Change)
	State() State

	// Ready returns what there is to do. Advance must follow, after it has been done.
	Ready() (Ready, bool)
	Advance()

	// Renew replaces the snapshot in a message by the current one. The library sends the last one that was made, which
	// may lack the receiver as a member.
	Renew(message any, index uint64, data []byte)
	// Snapshot replaces the entries up to index by a snapshot of the store, and returns the record that
	// replaces the whole log.
	Snapshot(index uint64, data []byte) []byte
}

// A Reader is a [Raft] that allows reads without an entry in the log, as all do from version 3.1 on.
//
//seedbed:simulated
type Reader interface{ ReadIndex(context []byte) }

// State is what a server knows.
type State struct {
	Role               string // "StateLeader"
	Term, Commit, Last uint64
	Voters, Learners   []uint64
}

// A Change makes a server a voter or a learner, or removes it.
type Change struct {
	Server  uint64
	Learner bool
	Remove  bool
	Joint   bool // in two steps, if the version can do that
}

// String says what the change does.
func (c Change) String() string {
	switch {
	case c.Remove:
		return fmt.Sprintf("remove server %d", c.Server)
	case c.Learner:
		return fmt.Sprintf("add server %d as a learner", c.Server)
	case c.Joint:
		return fmt.Sprintf("add server %d as a voter, by joint consensus if possible", c.Server)
	}
	return fmt.Sprintf("add server %d as a voter", c.Server)
}

// Ready is what the server has to do, in this order.
type Ready struct {
	Save      []byte    // add it to the log
	Sync      bool      // the log must be durable before messages are sent
	Messages  []Message // send them
	Snapshot  []byte    // the store is replaced by this one
	Index     uint64    // of the snapshot
	Committed []Entry   // apply them
	Reads     []Read    // answer them, when Index has been applied
	Role      string    // "leader of term 5", or ""
}

// A Message is from one server to another.
type Message struct {
	To       uint64
	Kind     string // "MsgApp"
	Snapshot bool   // the sender waits until it is acknowledged or reported as lost
	Body     any
}

// needless matches the fields of a message that a trace has anyway, and empty ones.
var needless = regexp.MustCompile(`^type:\w+ +to:\d+ +from:\d+|snapshot:<metadata:<conf_state:<> (index:0 term:0 )?> >|\w+:(0|false)\b`)

// String returns the contents, which are the same in equal acknowledgements of different servers.
func (m *Message) String() string {
	return strings.Join(strings.Fields(needless.ReplaceAllString(fmt.Sprint(m.Body), "")), " ")
}

// MessageKind implements [sim.Kinded].
func (m *Message) MessageKind() string { return m.Kind }

// An Entry is committed. It has a command, or changes the members.
type Entry struct {
	Index  uint64
	Data   []byte
	Change func()
}

// A Read is a confirmed request to read.
type Read struct {
	Index   uint64
	Context string
}

// A Record is what the library has to save at one time, as the log of a server contains it: encoded messages of protocol
// buffers.
type Record struct {
	HardState, Snapshot []byte
	Entries             [][]byte
}

// Encode returns the record as bytes.
func (r *Record) Encode() []byte {
	b := encoding.AppendBytes(encoding.AppendBytes(nil, r.HardState), r.Snapshot)
	for _, entry := range r.Entries {
		b = encoding.AppendBytes(b, entry)
	}
	return b
}

// Decode reads what Encode has returned.
func Decode(record []byte) (r Record) {
	in := encoding.Reader{Data: record}
	r.HardState, r.Snapshot = in.Bytes(), in.Bytes()
	for len(in.Data) > 0 {
		r.Entries = append(r.Entries, in.Bytes())
	}
	if err := in.End(); err != nil {
		panic(err) // the log has checksums
	}
	return r
}
