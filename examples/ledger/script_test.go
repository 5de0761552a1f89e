package ledger

import (
	"slices"
	"testing"

	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func replica(s *sim.Script, id sim.NodeID) *Replica { return s.World().Node(id).(*Replica) }

// request lets a new client give an operation to a replica. It does not wait for the answer, so the outcome is unknown.
func request(s *sim.Script, name string, to sim.NodeID, op any) {
	client := s.Go(name, func(p *sim.Process) {
		p.Invoke(op)
		p.Send(to, Request{name, 1, Wrap(op)})
	})
	s.Deliver(sim.Sent[Request](client, to))
}

// logIs reports whether a replica's log has the requests of these clients.
func logIs(r *Replica, clients ...string) bool {
	return slices.EqualFunc(r.log.Entries, clients, func(e Request, client string) bool { return e.Client == client })
}

// The new primary must take the longest log, although it is not its own.
func TestScriptPreparedOnOneBackup(t *testing.T) {
	simtest.Play(t, ledgerWorld, func(s *sim.Script) {
		a, b, c := s.Node("a"), s.Node("b"), s.Node("c")
		request(s, "x", a, OpenAccount{"x", 100})
		s.Among(a, c).Until("a commits x", func() bool { return replica(s, a).commit == 1 })
		s.Crash(a)
		s.Among(b, c).Until("b leads", replica(s, b).Leads)
		s.Expect("b has x", logIs(replica(s, b), "x"))
	})
}

// As in figure 8 of the Raft paper, two primaries each have an entry that the other lacks.
func TestScriptFigure8(t *testing.T) {
	simtest.Play(t, ledgerWorld, func(s *sim.Script) {
		a, b, c := s.Node("a"), s.Node("b"), s.Node("c")
		request(s, "x", a, OpenAccount{"x", 100})
		s.Crash(a)
		s.Among(b, c).Until("b leads", replica(s, b).Leads)
		request(s, "y", b, OpenAccount{"y", 100})
		s.Crash(b)
		s.Restart(a)
		s.Among(a, c).Until("c commits x", func() bool { return replica(s, c).commit == 1 })
		s.Crash(c)
		s.Restart(b)
		s.Among(a, b).Until("b commits", func() bool { return replica(s, b).commit == 1 })
		s.Expect("b has replaced y by x", logIs(replica(s, b), "x"))
	})
}

// A state that arrives late must not shorten the log of a backup.
func TestScriptLateStateTransfer(t *testing.T) {
	simtest.Play(t, ledgerWorld, func(s *sim.Script) {
		a, b, c := s.Node("a"), s.Node("b"), s.Node("c")
		request(s, "x", a, OpenAccount{"x", 100})
		s.Among(a, b).Until("a commits x", func() bool { return replica(s, a).commit == 1 })
		s.Among().Until("a sends its state to c", func() bool { return s.Has(sim.Sent[NewState](a, c)) })
		late := s.Hold(sim.Sent[NewState](a, c))
		request(s, "y", a, OpenAccount{"y", 100})
		s.Among(a, c).Until("a commits y", func() bool { return replica(s, a).commit == 2 })
		s.Deliver(late)
		s.Expect("c still has x and y", logIs(replica(s, c), "x", "y"))
	})
}

// A new primary must not change the members before a quorum of the old ones is in its view (Ongaro, 2015).
func TestScriptCompetingChanges(t *testing.T) {
	simtest.Play(t, membersWorld, func(s *sim.Script) {
		a, b, c, d, e := s.Node("a"), s.Node("b"), s.Node("c"), s.Node("d"), s.Node("e")
		s.Among().Until("all follow a", func() bool { return len(replica(s, a).acked) == 4 })
		request(s, "add d", a, Reconfigure{[]sim.NodeID{a, b, c, d}})
		s.Among().Until("all know that d votes", func() bool { return replica(s, e).commit == 1 })

		request(s, "add e", a, Reconfigure{[]sim.NodeID{a, b, c, d, e}})
		s.Among(a, e).Until("e knows that it votes", func() bool { return replica(s, e).log.Last() == 2 })
		s.Among(b, c, d).Until("b leads", replica(s, b).Leads)
		s.Among(b, c).Settle()

		s.MayRefuse() // d has not heard that b leads
		request(s, "remove d", b, Reconfigure{[]sim.NodeID{a, b, c}})
		s.Among(b, c).Until("b commits its change with c alone", func() bool { return replica(s, b).commit == 2 })
		s.Among(c, d).Until("c joins view 3", func() bool { return replica(s, d).view == 3 && replica(s, d).svc[c] })
		s.Among(a, d, e).Until("the other change is committed too", func() bool { return replica(s, d).commit == 2 })
	})
}
