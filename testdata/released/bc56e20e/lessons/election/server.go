package election

import (
	"encoding/json"
	"fmt"
	"time"

	"seedbed.example/sim"
	"seedbed.example/storage"
)

// Messages between servers. Term is the number of the election that they belong to.
type (
	ask       struct{ Term int } // vote for me
	vote      struct{ Term int } // you have my vote
	heartbeat struct{ Term int } // I lead
)

func (m ask) String() string       { return fmt.Sprintf("vote for me in term %d", m.Term) }
func (m vote) String() string      { return fmt.Sprintf("my vote in term %d", m.Term) }
func (m heartbeat) String() string { return fmt.Sprintf("I lead term %d", m.Term) }

// termOf returns the term of a message.
func termOf(m sim.Message) int {
	switch m := m.(type) {
	case ask:
		return m.Term
	case vote:
		return m.Term
	default:
		return m.(heartbeat).Term
	}
}

// send sends a message to all other servers.
func (s *Server) send(m sim.Message) {
	for _, id := range s.Servers {
		if id != s.env.ID() {
			s.env.Send(id, m)
		}
	}
}

// lead makes the server a leader. It sends heartbeats until it follows.
func (s *Server) lead() {
	if !s.leads {
		s.env.Role("leader of term %d", s.term)
	}
	s.leads = true
	s.send(heartbeat{s.term})
	s.timer.Reset(50 * time.Millisecond)
}

// follow makes the server a follower. It waits for a heartbeat.
func (s *Server) follow() {
	if s.leads {
		s.env.Role("")
	}
	s.leads = false
	s.timer.Reset(s.timeout())
}

// expired is called when the time of lead or follow is over.
func (s *Server) expired() {
	if s.leads {
		s.lead()
	} else {
		s.elect()
	}
}

// save writes a value to the disk, and returns when it is durable. After a crash the disk has the old or the new value, never a part of one.
// If the value is a struct, its fields must begin with capital letters.
func (s *Server) save(value any) {
	text, err := json.Marshal(value)
	if string(text) == "{}" {
		panic("save: want a struct whose fields begin with capital letters")
	}
	if err == nil {
		_, err = storage.ReplaceFile(s.env.Disk(), "state", text)
	}
	if err != nil {
		s.env.Halt(err)
	}
}

// load reads the value that was saved last, if there is one. Its argument is a pointer.
func (s *Server) load(into any) {
	file, err := s.env.Disk().Open("state")
	if err != nil {
		return // nothing was saved yet
	}
	text, err := storage.ReadAll(file)
	if err == nil {
		err = json.Unmarshal(text, into)
	}
	if err != nil {
		s.env.Halt(err)
	}
}
