package disk

import (
	"testing"

	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

// The worlds have no kills, but learners take the solution for a model. What it has returned, a crash must not undo.
func TestSolutionSurvivesAKillAfterItsRename(t *testing.T) {
	simtest.Play(t, registerWorld, func(s *sim.Script) {
		server, writer, reader := s.Node("register"), s.Node("client 1"), s.Node("client 2")
		read := func() {
			s.Restart(server)
			s.Do(reader, history.Input{F: history.Read})
			s.Among(server, reader).Settle()
		}
		const rename = 4 // after create, write and sync
		s.Do(writer, history.Input{F: history.Write, Value: "a"})
		s.KillIn(server, "after", rename)
		s.Deliver(sim.Sent[history.Input](writer, server))
		read()
		s.Expect("the new value is there", s.World().Node(server).(*Register).found)
		s.Crash(server)
		read()
	})
}
