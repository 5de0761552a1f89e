package raft

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// The tests in the files paper_*_test.go are named after sections of the paper and of the
// dissertation, and check what these say about one server: here, about elections.

func TestSection5_1_ServerBecomesFollowerInLaterTerm(t *testing.T) {
	for _, m := range []sim.Message{
		&RequestVote{Term: 5}, &RequestVoteReply{Term: 5},
		&AppendEntries{Term: 5}, &AppendEntriesReply{Term: 5},
		&InstallSnapshot{Term: 5}, &InstallSnapshotReply{Term: 5},
		&PreVoteReply{Term: 5},
	} {
		r := newRig(t, 3, nil)
		r.expire() // it does not stick to a leader, but is a pre-candidate
		r.say(2, m)
		expect(t, fmt.Sprintf("term after %T", m), r.node().currentTerm, 5)
		expect(t, fmt.Sprintf("role after %T", m), r.node().role, follower)
	}
}

func TestSection5_1_RequestOfOlderTermIsRejected(t *testing.T) {
	r := newRig(t, 3, nil, 1, 4)
	for _, m := range []sim.Message{&RequestVote{Term: 3, LastLogIndex: 9, LastLogTerm: 9}, &AppendEntries{Term: 3}, &InstallSnapshot{Term: 3, LastIncludedIndex: 9, LastIncludedTerm: 3}} {
		switch reply := r.say(2, m)[0].(type) {
		case *RequestVoteReply:
			expect(t, "reply", *reply, RequestVoteReply{Term: 4})
		case *AppendEntriesReply:
			expect(t, "reply", *reply, AppendEntriesReply{Term: 4})
		case *InstallSnapshotReply:
			expect(t, "reply", *reply, InstallSnapshotReply{Term: 4})
		}
	}
	expect(t, "leader", r.node().leader, 0)
	expect(t, "log", r.terms(), []uint64{1, 4})
}

func TestSection5_2_FollowerStartsElectionAfterTimeout(t *testing.T) {
	r := newRig(t, 3, nil)
	r.RunFor(r.node().options.ElectionTimeout - 1)
	expect(t, "before the timeout", r.heard(2), nil)
	r.RunFor(r.node().options.ElectionTimeout)
	expect(t, "pre-vote", *answer[*PreVote](t, r.heard(2)), PreVote{Term: 1})
	expect(t, "term", r.node().currentTerm, 0)
	r.say(3, &PreVoteReply{Term: 1, VoteGranted: true})
	expect(t, "request", *answer[*RequestVote](t, r.heard(2)), RequestVote{Term: 1})
	expect(t, "term", r.node().currentTerm, 1)
	expect(t, "its own vote", r.node().votedFor, 1)
}

func TestSection5_2_HeartbeatResetsElectionTimeout(t *testing.T) {
	r := newRig(t, 3, nil)
	for range 10 {
		r.RunFor(r.node().options.ElectionTimeout - 1)
		r.say(2, &AppendEntries{Term: 1})
	}
	expect(t, "role", r.node().role, follower)
	expect(t, "leader", r.node().leader, 2)
}

func TestSection5_2_CandidateNeedsMajority(t *testing.T) {
	for servers := 1; servers <= 7; servers++ {
		r := newRig(t, servers, nil)
		r.expire()
		for others := range servers {
			leads := r.node().role == leader
			if enough := others+1 > servers/2; leads != enough {
				t.Errorf("with %d votes of %d: leads is %v", others+1, servers, leads)
			}
			if next := sim.NodeID(others + 2); int(next) <= servers {
				for range servers { // often, from one voter: it counts once
					r.say(next, &PreVoteReply{Term: 1, VoteGranted: true})
				}
				if r.node().role == candidate {
					for id := sim.NodeID(2); id <= next; id++ {
						r.say(id, &RequestVoteReply{Term: 1, VoteGranted: true})
					}
				}
			}
		}
	}
}

func TestSection5_2_CandidatePersistsItsVoteBeforeRequestingOthers(t *testing.T) {
	r := newRig(t, 3, nil)
	r.Disk(1).SetConditions(protocoltest.LoseUnsynced)
	r.expire()
	r.heard(3)
	r.say(2, &PreVoteReply{Term: 1, VoteGranted: true})
	answer[*RequestVote](t, r.heard(3))
	r.restart()
	expect(t, "term", r.node().currentTerm, 1)
	expect(t, "vote", r.node().votedFor, 1)
}

func TestSection5_2_RefusedAndOldVotesDoNotCount(t *testing.T) {
	r := newRig(t, 3, nil, 1, 2)
	r.expire()
	r.say(2, &PreVoteReply{Term: 2, VoteGranted: true})
	expect(t, "role", r.node().role, preCandidate)
	r.say(2, &PreVoteReply{Term: 3, VoteGranted: true})
	expect(t, "role", r.node().role, candidate)
	r.say(2, &RequestVoteReply{Term: 3})
	r.say(3, &RequestVoteReply{Term: 2, VoteGranted: true})
	expect(t, "role", r.node().role, candidate)
}

func TestSection5_2_CandidateFollowsLeaderOfItsTerm(t *testing.T) {
	r := newRig(t, 3, nil)
	r.expire()
	r.say(2, &PreVoteReply{Term: 1, VoteGranted: true})
	expect(t, "role", r.node().role, candidate)
	r.say(3, &AppendEntries{Term: 1})
	expect(t, "role", r.node().role, follower)
	expect(t, "leader", r.node().leader, 3)
}

func TestSection5_2_ServerVotesOncePerTerm(t *testing.T) {
	r := newRig(t, 5, nil)
	r.expire()
	vote := func(from sim.NodeID, term uint64) bool {
		return answer[*RequestVoteReply](t, r.say(from, &RequestVote{Term: term})).VoteGranted
	}
	r.heard(2)
	r.heard(3)
	expect(t, "first come", vote(2, 1), true)
	expect(t, "another", vote(3, 1), false)
	expect(t, "the same again", vote(2, 1), true)
	r.restart()
	expect(t, "another after a restart", vote(3, 1), false)
	r.say(2, &AppendEntries{Term: 1})
	expect(t, "another under a leader", vote(3, 1), false)
	r.expire()
	r.heard(3)
	expect(t, "another, to a pre-candidate", vote(3, 1), false)
	expect(t, "in a later term", vote(3, 2), true)
}

// A server that has entered a term without voting can still vote in it, even if it has
// requested pre-votes itself.
func TestSection5_2_PreCandidateCanVoteInItsTerm(t *testing.T) {
	r := newRig(t, 3, nil)
	r.expire()
	r.say(2, &RequestVoteReply{Term: 4})
	r.expire()
	expect(t, "role", r.node().role, preCandidate)
	r.heard(3)
	expect(t, "vote", *answer[*RequestVoteReply](t, r.say(3, &RequestVote{Term: 4})), RequestVoteReply{Term: 4, VoteGranted: true})
}

func TestSection5_2_ElectionTimeoutsAreRandom(t *testing.T) {
	c := newCluster(5, choice.Seed(1), nil)
	c.RunFor(0)
	seen := make(map[time.Duration]bool)
	for _, id := range c.Servers {
		n := c.server(id)
		for range 100 {
			n.resetElectionTimer()
			d := n.timeout
			if d < n.options.ElectionTimeout || d >= 2*n.options.ElectionTimeout {
				t.Fatalf("timeout %v for one of %v", d, n.options.ElectionTimeout)
			}
			seen[d] = true
		}
	}
	if len(seen) < 490 {
		t.Errorf("500 timeouts have only %d values", len(seen))
	}
}

// In a run without random choices all timeouts are equal. It must still elect a leader.
func TestSection5_2_BenignRunElectsLeader(t *testing.T) {
	for servers := 1; servers <= 9; servers++ {
		c := newCluster(servers, choice.Zero{}, nil)
		c.RunFor(200 * time.Millisecond)
		expect(t, fmt.Sprintf("leader of %d", servers), c.leader(), 1)
		expect(t, "term", c.server(1).currentTerm, 1)
	}
}

func TestSection5_4_1_VoteRequiresUpToDateLog(t *testing.T) {
	for _, test := range []struct {
		lastIndex, lastTerm uint64
		want                bool
	}{
		{3, 2, true}, {4, 2, true}, {1, 3, true},
		{2, 2, false}, {9, 1, false}, {0, 0, false},
	} {
		r := newRig(t, 3, nil, 1, 2, 2)
		r.expire()
		r.heard(2)
		ask := PreVote{Term: 5, LastLogIndex: test.lastIndex, LastLogTerm: test.lastTerm}
		expect(t, fmt.Sprintf("pre-vote for %+v", test), answer[*PreVoteReply](t, r.say(2, &ask)).VoteGranted, test.want)
		vote := RequestVote{Term: 5, LastLogIndex: test.lastIndex, LastLogTerm: test.lastTerm}
		expect(t, fmt.Sprintf("vote for %+v", test), answer[*RequestVoteReply](t, r.say(2, &vote)).VoteGranted, test.want)
	}
}

func TestDissertation3_10_TimeoutNowStartsElection(t *testing.T) {
	r := newRig(t, 3, nil)
	r.expire()
	r.say(2, &AppendEntries{Term: 1})
	r.heard(3)
	r.say(2, &TimeoutNow{Term: 0})
	expect(t, "role after the wish of an old leader", r.node().role, follower)
	r.say(2, &TimeoutNow{Term: 1})
	expect(t, "request", *answer[*RequestVote](t, r.heard(3)), RequestVote{Term: 2, Transfer: true})
}

func TestDissertation3_10_ServersVoteInTransferDespiteLeader(t *testing.T) {
	r := newRig(t, 3, nil)
	r.expire()
	r.say(2, &AppendEntries{Term: 1})
	r.heard(3)
	reply := answer[*RequestVoteReply](t, r.say(3, &RequestVote{Term: 2, Transfer: true}))
	expect(t, "reply", *reply, RequestVoteReply{Term: 2, VoteGranted: true})
}

func TestDissertation6_2_LeaderWithoutQuorumStepsDown(t *testing.T) {
	r := newRig(t, 5, nil)
	term := r.lead()
	for range 20 { // one of four is not enough, two are
		r.RunFor(r.node().options.Heartbeat)
		r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 1})
		r.say(3, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 1})
	}
	expect(t, "role with two others", r.node().role, leader)
	for range 20 {
		r.RunFor(r.node().options.Heartbeat)
		if r.node().role == leader {
			r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 1})
		}
	}
	expect(t, "leads with one other", r.node().role != leader, true)
}

func TestDissertation3_10_TransferNeedsVoterAndNoOtherTransfer(t *testing.T) {
	r := newRig(t, 4, func(o *Options) { o.Voters = []sim.NodeID{1, 2, 3} })
	term := r.lead()
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 1})
	transfer := func(to sim.NodeID) Status {
		r.heard(4)
		return answer[*Reply](t, r.say(4, &TransferLeadership{Target: to})).Status
	}
	expect(t, "to itself", transfer(1), Rejected)
	expect(t, "to one without a vote", transfer(4), Rejected)
	expect(t, "to a voter", transfer(2), OK)
	expect(t, "to another meanwhile", transfer(3), Busy)
	expect(t, "a change meanwhile", answer[*Reply](t, r.say(4, &ChangeMembership{Voters: []sim.NodeID{1, 2}})).Status, Busy)
}

func TestDissertation3_10_TransferWaitsForMembershipChange(t *testing.T) {
	r := newRig(t, 4, func(o *Options) { o.Voters = []sim.NodeID{1, 2, 3} })
	term := r.lead()
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 1})
	r.say(3, &ChangeMembership{Voters: []sim.NodeID{1, 2}})
	r.heard(4)
	expect(t, "answer", answer[*Reply](t, r.say(4, &TransferLeadership{Target: 2})).Status, Busy)
}

func TestDissertation3_10_NonVoterIgnoresTimeoutNow(t *testing.T) {
	r := newRig(t, 3, func(o *Options) { o.Voters = []sim.NodeID{2, 3} })
	r.say(2, &AppendEntries{Term: 1})
	r.say(2, &TimeoutNow{Term: 1})
	expect(t, "role", r.node().role, follower)
}

func TestDissertation3_10_LostTimeoutNowIsRepeated(t *testing.T) {
	r := newRig(t, 3, nil)
	term := r.lead()
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 1})
	r.heard(2)
	r.say(3, &TransferLeadership{Target: 2})
	expect(t, "wish", *answer[*TimeoutNow](t, r.heard(2)), TimeoutNow{Term: term})
	r.RunFor(r.node().options.Heartbeat)
	expect(t, "heard with the next heartbeat", *answer[*TimeoutNow](t, r.heard(2)[1:]), TimeoutNow{Term: term})
}

func TestDissertation9_6_PreVoteChangesNoState(t *testing.T) {
	r := newRig(t, 3, nil, 1)
	r.expire()
	r.heard(2)
	expect(t, "reply", *answer[*PreVoteReply](t, r.say(2, &PreVote{Term: 9, LastLogIndex: 1, LastLogTerm: 1})), PreVoteReply{Term: 9, VoteGranted: true})
	expect(t, "reply to another", *answer[*PreVoteReply](t, r.say(2, &PreVote{Term: 9, LastLogIndex: 1, LastLogTerm: 1})), PreVoteReply{Term: 9, VoteGranted: true})
	expect(t, "term", r.node().currentTerm, 1)
	expect(t, "vote", r.node().votedFor, 0)
}

func TestDissertation9_6_RefusedPreVoteReportsTerm(t *testing.T) {
	r := newRig(t, 3, nil, 1, 7)
	r.expire()
	r.heard(2)
	expect(t, "reply", *answer[*PreVoteReply](t, r.say(2, &PreVote{Term: 3, LastLogIndex: 9, LastLogTerm: 2})), PreVoteReply{Term: 7})
}
