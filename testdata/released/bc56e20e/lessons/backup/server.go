package backup

import (
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// Messages between the servers.
type (
	alive struct{}               // the primary sends it every 20 ms
	state struct{ Value string } // the primary sends it after each write
)

// A Server keeps a value. It is the primary or the backup.
type Server struct {
	View    View       // the first one when it starts
	Service sim.NodeID // the view service, which is not asked yet

	env   sim.Env
	heard time.Duration // when the backup last heard from the primary
	value string
}

// Start is called when the server starts.
func (s *Server) Start(env sim.Env) {
	s.env, s.heard = env, env.Elapsed()
	if s.View.Primary == env.ID() {
		env.Role("primary")
	}
	s.tick()
}

// tick runs every 20 ms.
func (s *Server) tick() {
	if s.View.Primary == s.env.ID() {
		s.env.Send(s.View.Backup, alive{})
	} else if s.env.Elapsed()-s.heard > 200*time.Millisecond {
		s.View.Primary, s.View.Backup = s.env.ID(), s.View.Primary
		s.env.Role("primary")
	}
	s.env.After(20*time.Millisecond, s.tick)
}

// Receive is called for each message.
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case history.Input:
		s.serve(from, m)
	case alive:
		s.heard = s.env.Elapsed()
	case state:
		s.heard, s.value = s.env.Elapsed(), m.Value
		s.env.Log("stores %q", s.value)
	}
}

// serve handles a client's request to read or write the value.
func (s *Server) serve(client sim.NodeID, request history.Input) {
	if s.View.Primary != s.env.ID() {
		s.env.Send(client, refused{})
		return
	}
	var output history.Output
	if request.F == history.Write {
		s.value = request.Value
		s.env.Send(s.View.Backup, state{s.value})
	} else {
		output = history.Output{Value: s.value, Found: s.value != ""}
	}
	s.env.Send(client, output)
}
