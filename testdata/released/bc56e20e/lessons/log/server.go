package log

import (
	"encoding/json"
	"slices"
	"time"

	"seedbed.example/sim"
	"seedbed.example/storage"
)

// A Server has a copy of the log. One server leads: it adds entries for clients, and sends them to the others.
type Server struct {
	Servers []sim.NodeID // all of them

	env   sim.Env
	timer sim.Timer
	state                     // on the disk
	votes map[sim.NodeID]bool // who has voted for the server in this term

	committed int // how many entries are committed, as far as the server knows

	// Only a leader needs these.
	leads   bool
	stored  map[sim.NodeID]int // how many entries of the leader's log another server has
	next    map[sim.NodeID]int // how many of them the leader does not send, since the server seems to have them
	clients map[int]sim.NodeID // who waits until so many entries are committed
}

// state is what a server must not forget.
type state struct {
	Term  int
	Voted sim.NodeID
	Log   Log
}

// Receive is called for each message.
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	if m, ok := m.(add); ok {
		s.add(from, m.Value)
		return
	}
	term := termOf(m)
	if term > s.Term {
		s.Term, s.Voted = term, 0
		s.follow()
	}
	if term < s.Term {
		return // from a server that does not know of this term yet
	}
	switch m := m.(type) {
	case ask:
		s.asked(from, m)
	case vote:
		s.voted(from)
	case entries:
		s.receive(from, m)
	case stored:
		if s.leads {
			s.stored[from] = max(s.stored[from], m.Entries)
			s.next[from] = s.stored[from]
			s.commit()
		}
	case missing:
		if s.leads {
			s.next[from] = max(0, min(s.next[from], m.Entries-1))
			s.sendEntries(from)
		}
	}
}

// add adds an entry to the leader's log. The client gets its answer when it is committed.
func (s *Server) add(from sim.NodeID, value string) {
	if !s.leads {
		s.env.Send(from, refused{})
		return
	}
	s.Log = append(s.Log, Entry{s.Term, value})
	s.env.Log("has %v", s.Log)
	s.save()
	s.clients[len(s.Log)] = from
	s.replicate()
}

// replicate sends each server the entries that it does not have. It is also the heartbeat.
func (s *Server) replicate() {
	for _, id := range s.Servers {
		if id != s.env.ID() {
			s.sendEntries(id)
		}
	}
	s.timer.Reset(50 * time.Millisecond)
}

func (s *Server) sendEntries(to sim.NodeID) {
	n := s.next[to]
	s.env.Send(to, entries{s.Term, n, s.Log.lastTerm(n), slices.Clone(s.Log[n:]), s.committed})
}

// receive stores the entries that the leader has sent.
func (s *Server) receive(from sim.NodeID, m entries) {
	s.follow()
	log, ok := s.Log.merge(m.After, m.AfterTerm, slices.Clone(m.New))
	if !ok {
		s.env.Send(from, missing{s.Term, m.After})
		return
	}
	if len(m.New) > 0 {
		s.Log = log
		s.env.Log("has %v", s.Log)
		s.save()
	}
	n := m.After + len(m.New)
	s.committed = max(s.committed, min(m.Committed, n))
	s.env.Send(from, stored{s.Term, n})
}

// commit finds out which entries are committed now, and answers the clients that have waited for them.
func (s *Server) commit() {
	var stored []int
	for _, id := range s.Servers {
		if id == s.env.ID() {
			stored = append(stored, len(s.Log))
		} else {
			stored = append(stored, s.stored[id])
		}
	}
	for n := s.Log.committed(stored, s.Term); s.committed < n; {
		s.env.Log("commits %v", s.Log[s.committed])
		s.committed++
		if client := s.clients[s.committed]; client != 0 {
			s.env.Send(client, added{})
		}
	}
}

// save writes the state to the disk, and returns when it is durable.
func (s *Server) save() {
	text, err := json.Marshal(s.state)
	if err == nil {
		_, err = storage.ReplaceFile(s.env.Disk(), "state", text)
	}
	if err != nil {
		s.env.Halt(err)
	}
}

// load reads the state that was saved last.
func (s *Server) load() {
	file, err := s.env.Disk().Open("state")
	if err != nil {
		return // nothing was saved yet
	}
	text, err := storage.ReadAll(file)
	if err == nil {
		err = json.Unmarshal(text, &s.state)
	}
	if err != nil {
		s.env.Halt(err)
	}
}
