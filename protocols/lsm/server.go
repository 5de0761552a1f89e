package lsm

import (
	"cmp"
	"errors"
	"time"

	"seedbed.example/internal/base/prose"
	"seedbed.example/internal/plugin/narrate"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Options configure a [Server]. Zero fields mean the defaults.
type Options struct {
	Compaction Compaction
	Memtable   int           // bytes after which the memtable is flushed; default 64 KB
	Block      int           // size of the blocks in a table, in bytes; default 4 KB
	Fanout     int           // see [Levelled] and [Tiered]; default 4
	Bandwidth  int           // bytes that a flush, and a compaction beside it, read in a second; default 10 MB
	Group      time.Duration // how long a write waits for others, so that one sync makes all durable; default 0
	Rules      *Rules        // default [Correct]

	// Executed, if not nil, is called when the server executes a request of a client. For a write, number is
	// its sequence number, and for a read that of the last write it sees. After a crash, the numbers of writes
	// that were lost are used again.
	Executed func(client sim.NodeID, request, number uint64)
}

func (o Options) withDefaults() Options {
	o.Memtable = cmp.Or(o.Memtable, 64<<10)
	o.Block = cmp.Or(o.Block, 4<<10)
	o.Fanout = cmp.Or(o.Fanout, 4)
	o.Bandwidth = cmp.Or(o.Bandwidth, 10<<20)
	o.Rules = cmp.Or(o.Rules, Correct())
	return o
}

// A Server is a store that clients use.
type Server struct {
	options     Options
	env         sim.Env
	store       *store
	incarnation uint64
	requests    map[sim.NodeID]uint64 // number of each client's last one
	scans       map[sim.NodeID]uint64 // the snapshot that each client scans, until it has all rows or begins another scan

	commit  sim.Timer
	written []sim.NodeID  // clients whose writes the next commit makes durable
	waiting []write       // for a flush or a compaction
	since   time.Duration // when they began to wait
	stalls  int
	stalled time.Duration

	flusher, compactor *worker
}

type write struct {
	from    sim.NodeID
	request *Request
}

// A worker does background work, a part at a time.
type worker struct {
	part  func() (n int, err error) // returns how many bytes it has read
	timer sim.Timer                 // for the next part
	busy  bool
}

// NewServer returns a server.
func NewServer(o Options) *Server { return &Server{options: o.withDefaults()} }

// Start implements [sim.Node].
func (s *Server) Start(env sim.Env) {
	narrate.Attach(env, s.sketch)
	s.env, s.requests, s.scans = env, make(map[sim.NodeID]uint64), make(map[sim.NodeID]uint64)
	var err error
	if s.store, err = open(env.Disk(), &s.options, env.Point); err != nil {
		env.Log("can't open the store: %v", err)
		env.Always("the store opens after a crash", !errors.Is(err, errCorrupt))
		env.Halt(err)
	}
	if !narrate.DiscardsLog(env) {
		s.store.notes, s.store.synced = env, s.store.written
		env.Log("opens the store, and finds %s", prose.Count(s.store.written, "write"))
	}
	s.incarnation = s.store.log().number // no other start has used it
	s.commit = env.NewTimer(s.onCommit)
	s.flusher, s.compactor = s.newWorker(s.store.flushSome), s.newWorker(s.store.compactSome)
	s.work()
}

func (s *Server) newWorker(part func() (n int, err error)) *worker {
	w := &worker{part: part}
	w.timer = s.env.NewTimer(func() {
		w.busy = false
		s.work()
	})
	return w
}

// Receive implements [sim.Node].
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case *Connect:
		s.env.Send(from, &Connected{s.incarnation})
	case *Request:
		switch client := from.Node(); {
		case m.Incarnation != s.incarnation:
			s.env.Send(from, &Closed{})
		case m.Number > s.requests[client]:
			s.requests[client] = m.Number
			s.handle(from, m)
		}
	}
}

func (s *Server) handle(from sim.NodeID, m *Request) {
	switch {
	case m.Scan != nil:
		s.executed(from, m.Number, s.scan(from, m.Scan))
	case m.Input.F == history.Read:
		at := s.store.visible()
		value, found, err := s.store.get(m.Input.Key, at)
		s.check(err)
		s.executed(from, m.Number, at)
		s.env.Send(from, &Answer{history.Output{Value: value, Found: found}})
	default:
		s.waiting = append(s.waiting, write{from, m})
		if len(s.waiting) == 1 {
			s.admit()
		}
	}
}

// scan answers with rows of a client's snapshot, and returns it.
func (s *Server) scan(from sim.NodeID, m *Scan) (at uint64) {
	client, at := from.Node(), m.Snapshot
	if at == 0 {
		if last, open := s.scans[client]; open {
			s.store.release(last)
		}
		at = s.store.snapshot()
		s.scans[client] = at
	}
	rows, err := s.store.scan(m.From, m.Limit, at)
	s.check(err)
	last := m.Single || len(rows) < m.Limit
	if last {
		s.store.release(at)
		delete(s.scans, client)
	}
	s.env.Send(from, &Page{rows, at, last})
	return at
}

func (s *Server) executed(from sim.NodeID, request, number uint64) {
	if s.options.Executed != nil {
		s.options.Executed(from.Node(), request, number)
	}
}

// admit writes what waits, as far as the store is not full.
func (s *Server) admit() {
	for len(s.waiting) > 0 && !s.store.full() {
		w := s.waiting[0]
		s.waiting = s.waiting[1:]
		in := w.request.Input
		s.check(s.store.set(in.Key, in.Value, in.F == history.Delete))
		s.executed(w.from, w.request.Number, s.store.written)
		if s.written = append(s.written, w.from); len(s.written) == 1 {
			s.commit.Reset(s.options.Group)
		}
	}
	s.env.Sometimes("a write waits for a flush or a compaction", len(s.waiting) > 0)
	switch now := s.env.Elapsed(); {
	case len(s.waiting) > 0 && s.since == 0:
		s.since = now
		s.stalls++
		s.env.Role("stalled")
	case len(s.waiting) == 0 && s.since > 0:
		s.stalled += now - s.since
		s.since = 0
		s.env.Role("")
	}
}

func (s *Server) onCommit() {
	s.check(s.store.commit())
	for _, client := range s.written {
		s.env.Send(client, &Answer{})
	}
	s.written = s.written[:0]
	s.work()
}

// work lets both workers begin their next part, unless they are busy.
func (s *Server) work() {
	for _, w := range [...]*worker{s.flusher, s.compactor} {
		if w.busy {
			continue
		}
		n, err := w.part()
		s.check(err)
		if n > 0 {
			w.busy = true
			w.timer.Reset(time.Duration(n) * time.Second / time.Duration(s.options.Bandwidth))
		}
	}
	s.admit()
}

// check stops the server after an error: it is unknown what is on disk.
func (s *Server) check(err error) {
	if err != nil {
		s.env.Halt(err)
	}
}

// Counts are what a server has done since it started.
type Counts struct {
	Written    int // bytes that clients have written: keys and values
	Logged     int // bytes of the records written to logs
	Stored     int // bytes written to tables
	Reads      int // of a key
	ReadBlocks int // blocks read for them: one for each table that had to be searched
	Scans      int
	ScanBlocks int // blocks read for them: one or more for each table

	Space   int           // bytes that the tables take now, unfinished ones included
	Stalls  int           // how often writes have waited for a flush or a compaction
	Stalled time.Duration // and how long
}

// Counts returns what the server has done.
func (s *Server) Counts() Counts {
	c := s.store.counts
	c.Space, c.Stalls, c.Stalled = s.store.space(), s.stalls, s.stalled
	return c
}

// State implements [sim.Stated].
func (s *Server) State() sim.State {
	own := uint64(len(s.store.levels))<<8 | uint64(len(s.store.levels[0]))<<4
	for i, busy := range [...]bool{s.store.frozen != nil, s.store.compaction != nil, len(s.waiting) > 0, len(s.store.readers) > 0} {
		if busy {
			own |= 1 << i
		}
	}
	return sim.State{Own: own}
}
