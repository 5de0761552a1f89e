package raft

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
)

// What the paper says about replicating entries: §5.3 to §5.5, figure 2.

func TestSection5_3_LeaderCommitsEntriesOfMajority(t *testing.T) {
	r := newRig(t, 5, nil)
	term := r.lead()
	r.say(2, &Propose{Command: []byte("x")})
	r.RunFor(time.Millisecond)
	r.heard(3)
	expect(t, "commit", r.node().commitIndex, 0)
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 2})
	expect(t, "commit with two of five", r.node().commitIndex, 0)
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 2})
	expect(t, "commit with the same one again", r.node().commitIndex, 0)
	r.say(3, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 2})
	expect(t, "commit with three of five", r.node().commitIndex, 2)
	expect(t, "applied", r.node().lastApplied, 2)
	r.heard(4)
	r.RunFor(r.node().options.Heartbeat)
	expect(t, "commit in the next request", answer[*AppendEntries](t, r.heard(4)).LeaderCommit, 2)
}

// The leader and its followers write at the same time (dissertation 10.2.1). The leader
// counts itself only after its own sync.
func TestSection5_3_LeaderCountsItselfAfterSync(t *testing.T) {
	r := newRig(t, 3, nil)
	r.lead()
	r.node().propose(Entry{Kind: noopEntry})
	expect(t, "its own", r.node().matchIndexOf(1), 1)
	r.node().flush()
	expect(t, "its own after a flush", r.node().matchIndexOf(1), 2)
}

func TestSection5_3_FollowerRejectsEntriesAfterMismatch(t *testing.T) {
	for _, test := range []struct {
		name                 string
		log                  []uint64
		prevIndex, prevTerm  uint64
		conflictTerm, differ uint64
	}{
		{"too short", []uint64{1, 1}, 3, 2, 0, 3},
		{"another term", []uint64{1, 2, 2, 2}, 4, 3, 2, 2},
		{"another term from the beginning", []uint64{2, 2}, 2, 1, 2, 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := newRig(t, 3, nil, test.log...)
			reply := answer[*AppendEntriesReply](t, r.say(2, &AppendEntries{
				Term: 4, PrevLogIndex: test.prevIndex, PrevLogTerm: test.prevTerm, Round: 7, LeaderCommit: 2,
				Entries: entries(test.prevIndex+1, 4),
			}))
			expect(t, "reply", *reply, AppendEntriesReply{
				Term: 4, PrevLogIndex: test.prevIndex, ConflictTerm: test.conflictTerm, ConflictIndex: test.differ, Round: 7,
			})
			expect(t, "log", r.terms(), test.log)
			expect(t, "commit", r.node().commitIndex, 0)
		})
	}
}

// Figure 2, AppendEntries 3 to 5.
func TestSection5_3_FollowerDeletesOnlyConflictingEntries(t *testing.T) {
	for _, test := range []struct {
		name      string
		log       []uint64
		prevIndex uint64
		entries   []uint64
		commit    uint64
		want      []uint64
		committed uint64
	}{
		{"new entries", []uint64{1, 1}, 2, []uint64{3, 3}, 4, []uint64{1, 1, 3, 3}, 4},
		{"a heartbeat", []uint64{1, 1, 2}, 1, nil, 0, []uint64{1, 1, 2}, 0},
		{"what is there already", []uint64{1, 1, 2}, 1, []uint64{1, 2}, 0, []uint64{1, 1, 2}, 0},
		{"a late request for the first of them", []uint64{1, 1, 2}, 0, []uint64{1}, 0, []uint64{1, 1, 2}, 0},
		{"a conflict", []uint64{1, 2, 2, 2}, 1, []uint64{3}, 2, []uint64{1, 3}, 2},
		{"a conflict behind what is there", []uint64{1, 1, 2, 2}, 0, []uint64{1, 1, 3, 3}, 9, []uint64{1, 1, 3, 3}, 4},
		{"a commit beyond what is verified", []uint64{1, 2, 2, 2}, 1, nil, 4, []uint64{1, 2, 2, 2}, 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := newRig(t, 3, nil, test.log...)
			m := &AppendEntries{Term: 4, PrevLogIndex: test.prevIndex, Entries: entries(test.prevIndex+1, test.entries...), LeaderCommit: test.commit}
			if test.prevIndex > 0 {
				m.PrevLogTerm = test.log[test.prevIndex-1]
			}
			reply := answer[*AppendEntriesReply](t, r.say(2, m))
			expect(t, "success", reply.Success, true)
			expect(t, "match", reply.MatchIndex, test.prevIndex+uint64(len(test.entries)))
			expect(t, "log", r.terms(), test.want)
			expect(t, "commit", r.node().commitIndex, test.committed)
			r.restart()
			expect(t, "log after a restart", r.terms(), test.want)
		})
	}
}

func TestSection5_3_LeaderLimitsMessagesInFlight(t *testing.T) {
	r := newRig(t, 3, func(o *Options) { o.MaxInFlight, o.MaxEntries = 3, 2 })
	term := r.lead()
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 1})
	r.heard(2)
	for range 20 {
		r.say(3, &Propose{})
	}
	r.RunFor(time.Millisecond)
	sent := func() (all []string) {
		for _, m := range r.heard(2) {
			all = append(all, fmt.Sprint(m.(*AppendEntries)))
		}
		return all
	}
	expect(t, "requests", sent(), []string{
		"term 1, prev 1@1, entries 2@1..3@1, commit 1", "term 1, prev 3@1, entries 4@1..5@1, commit 1", "term 1, prev 5@1, entries 6@1..7@1, commit 1",
	})
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 3})
	expect(t, "requests when one is answered", len(r.node().log.Entries()), 21)
	expect(t, "the first of them", r.node().progress[2].nextIndex, 10)
	r.RunFor(r.node().options.Heartbeat)
	expect(t, "state after a heartbeat, with one answered", r.node().progress[2].state, replicating)
	r.RunFor(r.node().options.Heartbeat)
	heard := sent()
	expect(t, "after another, with none answered: it begins again, carefully", heard[len(heard)-1], "term 1, prev 3@1, entry 4@1, commit 3")
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 21}) // two answers were lost
	for range 20 {
		r.say(3, &Propose{})
	}
	r.RunFor(r.node().options.Heartbeat)
	r.heard(2)
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 27}) // and two more
	r.RunFor(r.node().options.Heartbeat)
	expect(t, "requests under way in the end", r.node().progress[2].inFlight, 3)
}

// The leader sends the same message to all followers with the same progress, until its
// commit index changes.
func TestSection5_3_LeaderSendsLatestCommitIndex(t *testing.T) {
	r := newRig(t, 3, nil)
	term := r.lead()
	r.say(3, &Propose{})
	r.RunFor(time.Millisecond)
	first := answer[*AppendEntries](t, r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 1}))
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 2})
	r.heard(3)
	second := answer[*AppendEntries](t, r.say(3, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 1}))
	expect(t, "the two", fmt.Sprint(first, "; ", second), "term 1, prev 1@1, entry 2@1, commit 1; term 1, prev 1@1, entry 2@1, commit 2")
}

// A rejection that later replies have overtaken must not decrease nextIndex.
func TestSection5_3_OldRejectionIsIgnored(t *testing.T) {
	r := newRig(t, 3, nil, 1, 1, 1)
	term := r.lead()
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 4})
	before := *r.node().progress[2]
	r.heard(2)
	expect(t, "answer", r.say(2, &AppendEntriesReply{Term: term, PrevLogIndex: 3, ConflictIndex: 1}), nil)
	expect(t, "state", r.node().progress[2].state, before.state)
	expect(t, "next", r.node().progress[2].nextIndex, before.nextIndex)

	r.say(3, &AppendEntriesReply{Term: term, PrevLogIndex: 3, ConflictIndex: 3})
	expect(t, "answer to one that the probe has overtaken", r.say(3, &AppendEntriesReply{Term: term, PrevLogIndex: 3, ConflictIndex: 2}), nil)
	expect(t, "next", r.node().progress[3].nextIndex, 3)
}

// §5.5: requests may arrive twice.
func TestSection5_5_DuplicateRequestHasNoEffect(t *testing.T) {
	r := newRig(t, 3, nil, 1)
	m := &AppendEntries{Term: 2, PrevLogIndex: 1, PrevLogTerm: 1, Entries: entries(2, 2, 2), LeaderCommit: 2}
	first := *answer[*AppendEntriesReply](t, r.say(2, m))
	expect(t, "second answer", *answer[*AppendEntriesReply](t, r.say(2, m)), first)
	expect(t, "log", r.terms(), []uint64{1, 2, 2})
	expect(t, "commit", r.node().commitIndex, 2)
}

// See also testdata/figure8.txt.
func TestSection5_4_2_OldEntriesAreCommittedWithEntryOfCurrentTerm(t *testing.T) {
	r := newRig(t, 3, nil, 1, 2)
	term := r.lead()
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 2})
	expect(t, "commit with an old entry on a majority", r.node().commitIndex, 0)
	r.say(2, &AppendEntriesReply{Term: term, Success: true, MatchIndex: 3})
	expect(t, "commit with its own", r.node().commitIndex, 3)
}

// Everything that other servers rely on is durable before they receive it.
func TestFigure2_StateIsDurableBeforeReply(t *testing.T) {
	for name, m := range map[string]sim.Message{
		"a vote":               &RequestVote{Term: 3, LastLogIndex: 9, LastLogTerm: 2},
		"a refused vote":       &RequestVote{Term: 3},
		"entries":              &AppendEntries{Term: 3, PrevLogIndex: 2, PrevLogTerm: 1, Entries: entries(3, 3, 3)},
		"refused entries":      &AppendEntries{Term: 3, PrevLogIndex: 9, PrevLogTerm: 1},
		"a heartbeat":          &AppendEntries{Term: 3},
		"an old snapshot":      &InstallSnapshot{Term: 1, LastIncludedIndex: 9, LastIncludedTerm: 1},
		"a chunk":              &InstallSnapshot{Term: 3, LastIncludedIndex: 9, LastIncludedTerm: 2, Data: []byte("a")},
		"a refused pre-vote":   &PreVote{Term: 1},
		"an old leader's term": &AppendEntries{Term: 1},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRig(t, 3, nil, 1, 1)
			r.expire()
			r.say(3, &RequestVoteReply{Term: 2}) // a term that is not durable yet
			r.heard(2)
			if len(r.say(2, m)) != 1 {
				t.Fatal("no answer")
			}
			n := r.node()
			term, vote, log := n.currentTerm, n.votedFor, slices.Clone(r.terms())
			r.Disk(1).SetConditions(protocoltest.LoseUnsynced)
			r.restart()
			expect(t, "term", r.node().currentTerm, term)
			expect(t, "vote", r.node().votedFor, vote)
			expect(t, "log", r.terms(), log)
		})
	}
}
