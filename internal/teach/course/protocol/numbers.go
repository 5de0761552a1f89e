// Package protocol is the last lesson: three servers that hand out numbers, each greater than all before.
package protocol

import (
	"encoding/binary"
	"time"

	"seedbed.example/sim"
	"seedbed.example/storage"
)

// Messages between clients and servers.
type (
	raise   struct{ To int } // the highest number is at least this; 0 only asks for it
	highest struct{ Number int }
)

// A Server knows the highest number that it has heard of.
type Server struct {
	Servers []sim.NodeID // all servers, this one too
	env     sim.Env
	highest int
}

// Start is called when the server starts, and again after each crash.
func (s *Server) Start(env sim.Env) {
	s.env = env
	// If only the process was killed, the name from its last rename may not be durable yet.
	if err := env.Disk().SyncDir(); err != nil {
		env.Halt(err)
	}
	if file, err := env.Disk().Open("highest"); err == nil {
		data, err := storage.ReadAll(file)
		if err != nil {
			env.Halt(err)
		}
		s.highest = int(binary.BigEndian.Uint64(data))
	}
}

// Receive is called for each message.
func (s *Server) Receive(from sim.NodeID, m sim.Message) {
	if r := m.(raise); r.To > s.highest {
		s.highest = r.To
		if _, err := storage.ReplaceFile(s.env.Disk(), "highest", binary.BigEndian.AppendUint64(nil, uint64(r.To))); err != nil {
			s.env.Halt(err)
		}
	}
	s.env.Send(from, highest{s.highest})
}

// A Client gets numbers.
type Client struct {
	Process *sim.Process
	Servers []sim.NodeID
}

// clients is more than the ID of any client. The last digits of a number are the client's ID, so no other client chooses the same.
const clients = 100

// Next returns a number that nobody else gets. It is greater than all that were returned before the call.
func (c *Client) Next() int {
	number := (c.raise(0)/clients+1)*clients + int(c.Process.ID())
	c.raise(number) // so that whoever asks from now on hears of it
	return number
}

// raise tells a majority of the servers that a number is taken, and returns the highest that one of them knows.
func (c *Client) raise(to int) int {
	known, answered := 0, make(map[sim.NodeID]bool)
	for {
		for _, server := range c.Servers {
			if answered[server] {
				continue
			}
			answer, err := c.Process.Call(server, raise{to}, 50*time.Millisecond)
			if err != nil {
				continue // ask the next one, and this one again later
			}
			known, answered[server] = max(known, answer.(highest).Number), true
			if len(answered) > len(c.Servers)/2 {
				return known
			}
		}
	}
}
