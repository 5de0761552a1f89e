package protocol

import (
	"testing"
	"time"

	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// The learner's own world has kills. A server that has confirmed a number must still have it after a crash.
func TestSolutionSurvivesAKillAfterItsRename(t *testing.T) {
	simtest.Play(t, ownWorld, func(s *sim.Script) {
		const number = 7
		const rename = 4 // after create, write and sync
		server := s.Node("server 1")
		client := s.Go("caller", func(p *sim.Process) { _, _ = p.Call(server, raise{number}, time.Second) })
		s.Duplicate(sim.Sent[raise](client, server))
		s.KillIn(server, "after", rename)
		s.Deliver(sim.Sent[raise](client, server))
		s.Restart(server)
		s.Deliver(sim.Sent[raise](client, server))
		s.Deliver(sim.Sent(server, client, func(m highest) bool { return m.Number == number }))
		s.Crash(server)
		s.Restart(server)
		s.Expect("the server has the number", s.World().Node(server).(*Server).highest == number)
	})
}
