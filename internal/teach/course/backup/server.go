// Package backup is a lesson: a register on a primary and a backup, which takes over without losing anything.
package backup

import (
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Messages between the servers.
type (
	// state is the value after the primary's request with this number.
	state struct {
		View, Number int
		Value        string
	}
	// stored says that the backup has the state with this number, or a later one.
	stored struct{ Number int }
)

// A Server keeps a value. It is the primary, or the backup, or neither.
type Server struct {
	View    View       // the latest that it knows; the first one when it starts
	Service sim.NodeID // the view service

	env     sim.Env
	number  int // counts the requests
	value   string
	waiting []answer // until the backup has the state
}

// An answer is for a client.
type answer struct {
	number int
	client sim.NodeID
	output history.Output
}

// Start is called when the server starts.
func (s *Server) Start(env sim.Env) {
	s.env = env
	s.enter(s.View)
	s.tick()
}

// enter begins a view.
func (s *Server) enter(v View) {
	s.View = v
	if v.Primary == s.env.ID() {
		s.env.Role("primary of view %d", v.Number)
	} else {
		s.env.Role("")
	}
}

// tick runs every 20 ms.
func (s *Server) tick() {
	s.env.Send(s.Service, Ping{})
	s.env.After(20*time.Millisecond, s.tick)
}

// Receive is called for each message.
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case View:
		if m.Number > s.View.Number {
			s.enter(m)
		}
	case history.Input:
		s.serve(from, m)
	case state:
		if m.View != s.View.Number {
			return // from a primary that was replaced
		}
		if m.Number > s.number {
			s.number, s.value = m.Number, m.Value
			s.env.Log("stores %q", s.value)
		}
		s.env.Send(from, stored{m.Number})
	case stored:
		for len(s.waiting) > 0 && s.waiting[0].number <= m.Number {
			s.env.Send(s.waiting[0].client, s.waiting[0].output)
			s.waiting = s.waiting[1:]
		}
	}
}

// serve handles a client's request to read or write the value. Reads wait for the backup too: only if it answers, this server is
// still the primary.
func (s *Server) serve(client sim.NodeID, request history.Input) {
	if s.View.Primary != s.env.ID() {
		s.env.Send(client, refused{})
		return
	}
	var output history.Output
	if request.F == history.Write {
		s.value = request.Value
	} else {
		output = history.Output{Value: s.value, Found: s.value != ""}
	}
	if s.View.Backup == 0 {
		s.env.Send(client, output)
		return
	}
	s.number++
	s.waiting = append(s.waiting, answer{s.number, client, output})
	s.env.Send(s.View.Backup, state{s.View.Number, s.number, s.value})
}
