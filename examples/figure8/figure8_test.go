// Package figure8 plays figure 8 of the Raft paper on the bundled Raft.
package figure8

import (
	"flag"
	"testing"
	"time"

	"seedbed.example/protocols/raft"
	"seedbed.example/scenarios/builtin"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

// With -bug raft.commitOldTerm the leader does commit its old entry in (c), and the test fails in (d).
var bug = flag.String("bug", "", "the bug to inject")

func TestFigure8(t *testing.T) {
	oneEntryPerMessage := map[string]string{"nodes": "5", "tuning": "small"}
	simtest.Fixture{Scenario: builtin.Raft(), Mistake: *bug, Parameters: oneEntryPerMessage}.Play(t, figure8)
}

// figure8 is figure 8 of the Raft paper. A new leader appends an entry at once, so no client is needed.
func figure8(s *sim.Script) {
	const s1, s2, s3, s4, s5 sim.NodeID = 1, 2, 3, 4, 5
	elect := func(candidate, voter, otherVoter sim.NodeID) {
		s.Wait(time.Second)                    // the voters stop believing in the last leader
		s.Fire(candidate, "onElectionTimeout") // the first attempt only teaches it the term
		s.Among(candidate, voter).Settle()
		s.Fire(candidate, "onElectionTimeout")
		node := s.World().Node(candidate).(*raft.Node)
		s.Among(candidate, voter, otherVoter).Until("the candidate leads", func() bool { _, leads := node.Leads(); return leads })
	}
	replicate := func(leader, follower sim.NodeID, index uint64) {
		reply := sim.Sent(follower, leader, func(m raft.AppendEntriesReply) bool { return m.MatchIndex == index })
		s.Among(leader, follower).Until("the follower has the entry", func() bool { return s.Has(reply) })
		s.Deliver(reply)
	}
	elect(s1, s2, s3) // (a) S1 leads, and its entry reaches only S2.
	replicate(s1, s2, 1)
	s.Crash(s1)
	elect(s5, s3, s4) // (b) S5 leads, and has another entry in that place.
	s.Crash(s5)
	s.Restart(s1)
	elect(s1, s3, s2) // (c) S1 leads again, and copies its old entry to a majority. It must not call it committed,
	replicate(s1, s2, 2)
	replicate(s1, s3, 1)
	s.Crash(s1)
	s.Restart(s5)
	elect(s5, s3, s4) // (d) because S5 can still win, and overwrite it.
	replicate(s5, s3, 2)
}
