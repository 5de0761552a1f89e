package raft

import (
	"slices"
	"strings"
	"testing"
	"time"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A step is messages to a server, and the state that it must have after its reply. Words
// are the commands in its snapshot and log, whether committed or not.
type step struct {
	from  sim.NodeID
	says  []sim.Message
	term  uint64
	vote  sim.NodeID
	words string
}

// steps returns steps in which a server writes everything that it can: votes, entries, a
// conflict, its own snapshots and installed ones, each in a later term.
func steps() []step {
	says := func(messages ...sim.Message) []sim.Message { return messages }
	command := func(index, term uint64, word string) Entry {
		return Entry{Index: index, Term: term, Kind: commandEntry, Session: 1, Sequence: index, Command: []byte(word)}
	}
	// snapshot returns the data of a leader's snapshot.
	snapshot := func(all ...string) []byte {
		state := words(all)
		m := machine{state: &state, sessions: map[uint64]*session{1: {sequence: uint64(len(all)), used: 1}}}
		return m.encode(Configuration{Voters: []sim.NodeID{1, 2, 3}}, true)
	}
	chunked, whole := snapshot("a", "b", "C", "D", "e", "f"), snapshot("a", "b", "C", "D", "e", "f", "g", "h", "i")
	long := strings.Repeat("j", 1500)
	return []step{
		{2, says(&RequestVote{Term: 1, Transfer: true}), 1, 2, ""},
		{2, says(&AppendEntries{Term: 1, Entries: []Entry{
			{Index: 1, Term: 1, Kind: openEntry}, command(2, 1, "a"), command(3, 1, "b"),
		}}), 1, 2, "a b"},
		{2, says(&AppendEntries{Term: 1, PrevLogIndex: 3, PrevLogTerm: 1, LeaderCommit: 3, Entries: []Entry{command(4, 1, "c")}}), 1, 2, "a b c"},
		{3, says(&RequestVote{Term: 2, LastLogIndex: 4, LastLogTerm: 1, Transfer: true}), 2, 3, "a b c"},
		{3, says(&AppendEntries{Term: 2, PrevLogIndex: 3, PrevLogTerm: 1, LeaderCommit: 4, Entries: []Entry{
			command(4, 2, "C"), command(5, 2, "D"),
		}}), 2, 3, "a b C D"},
		{3, says(&AppendEntries{Term: 2, PrevLogIndex: 5, PrevLogTerm: 2, LeaderCommit: 5, Entries: []Entry{
			command(6, 2, "x"), command(7, 2, "x"), command(8, 2, "x"), command(9, 2, "x"),
		}}), 2, 3, "a b C D x x x x"},
		{2, says(
			&InstallSnapshot{Term: 4, LastIncludedIndex: 7, LastIncludedTerm: 3, Data: chunked[:20]},
			&InstallSnapshot{Term: 4, LastIncludedIndex: 7, LastIncludedTerm: 3, Offset: 20, Data: chunked[20:], Done: true},
		), 4, 0, "a b C D e f"},
		{2, says(&AppendEntries{Term: 4, PrevLogIndex: 7, PrevLogTerm: 3, Entries: []Entry{command(8, 4, "g")}}), 4, 0, "a b C D e f g"},
		{3, says(&InstallSnapshot{Term: 5, LastIncludedIndex: 10, LastIncludedTerm: 5, Data: whole, Done: true}), 5, 0, "a b C D e f g h i"},
		{3, says(&AppendEntries{Term: 5, PrevLogIndex: 10, PrevLogTerm: 5, Entries: []Entry{command(11, 5, long)}}), 5, 0, "a b C D e f g h i " + long},
		{2, says(&RequestVote{Term: 6, LastLogIndex: 11, LastLogTerm: 5, Transfer: true}), 6, 2, "a b C D e f g h i " + long},
	}
}

// A recoveryTest runs the steps on a disk on which each operation takes 1 ms.
type recoveryTest struct {
	*rig
	conditions   storage.Conditions
	acknowledged step // the state when the server last answered
}

func newRecoveryTest(t testing.TB, conditions storage.Conditions, choices choice.Source) *recoveryTest {
	w := sim.NewWorld(sim.Options{Choices: choices, Record: true})
	r := newRigIn(t, w, 3, func(o *Options) {
		o.ElectionTimeout = time.Hour // it stays a follower
		o.SnapshotEvery = 2
	})
	conditions.WriteLatency = storage.Latency{Min: time.Millisecond}
	conditions.SyncLatency = conditions.WriteLatency
	r.Disk(1).SetConditions(conditions)
	return &recoveryTest{rig: r, conditions: conditions}
}

// perform performs a step, again if the server has crashed during it, and checks the
// server's state.
func (p *recoveryTest) perform(s step) {
	for range 4 {
		before := p.Node(1)
		for _, m := range s.says {
			p.fakes[s.from].env.Send(1, m)
			p.RunFor(50 * time.Millisecond)
		}
		if len(p.heard(s.from)) == len(s.says) {
			p.acknowledged = s
		}
		for !p.Up(1) { // it may crash again during its recovery
			if reason := p.HaltReason(1); reason != nil {
				p.t.Fatalf("the server halted: %v", reason)
			}
			p.Restart(1)
			p.RunFor(50 * time.Millisecond)
		}
		p.check(s)
		if p.Node(1) == before {
			return
		}
	}
	p.t.Fatalf("no answer to %v", s.says)
}

// check compares the state of a recovered server with the acknowledged one and with that
// after the next step.
func (p *recoveryTest) check(next step) {
	p.t.Helper()
	n := p.node()
	if n.currentTerm < p.acknowledged.term || n.currentTerm == p.acknowledged.term && n.votedFor != p.acknowledged.vote {
		p.t.Errorf("term %d, vote %v, but acknowledged %d, %v", n.currentTerm, n.votedFor, p.acknowledged.term, p.acknowledged.vote)
	}
	if n.currentTerm > next.term || n.log.Last().Term > n.currentTerm {
		p.t.Errorf("term %d, and a log that ends in term %d: want at most %d", n.currentTerm, n.log.Last().Term, next.term)
	}
	var has words
	if n.log.Snapshot() != nil {
		m := machine{state: &has}
		if _, _, err := m.decode(n.log.Snapshot().Data); err != nil {
			p.t.Fatal(err)
		}
	}
	for _, e := range n.log.Entries() {
		if e.Kind == commandEntry {
			has = append(has, string(e.Command))
		}
	}
	acknowledged, about := strings.Fields(p.acknowledged.words), strings.Fields(next.words)
	common := 0
	for common < min(len(acknowledged), len(about)) && acknowledged[common] == about[common] {
		common++
	}
	partOfNext := len(has) >= common && len(has) <= len(about) && slices.Equal(has, about[:len(has)])
	if !slices.Equal(has, acknowledged) && !partOfNext {
		p.t.Errorf("the words are %.60q, want the acknowledged %.60q, or some of the next %.60q", has, acknowledged, about)
	}
}

// writes returns the times at which the disk operations end in a run without crashes.
func writes(t testing.TB) (ends []time.Duration) {
	p := newRecoveryTest(t, storage.Conditions{}, nil)
	start := len(p.Trace().Events)
	for _, s := range steps() {
		p.perform(s)
	}
	for _, e := range p.Trace().Events[start:] {
		if e.Kind == sim.DiskEvent {
			ends = append(ends, e.At)
		}
	}
	return ends
}
