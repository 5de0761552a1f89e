package primarybackup

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

// A delayed part can begin before the entries that a replica has applied and
// compacted. It matches, unless applied entries can be lost.
func TestPartBeforeAppliedEntriesMatches(t *testing.T) {
	for _, mode := range []Mode{Sync, SemiSync, Async} {
		c := newCluster(sim.NewWorld(sim.Options{}), 2, mode, func(o *Options) { o.SaveEvery = 2 })
		c.RunFor(10 * time.Millisecond)
		for _, word := range []string{"a", "b", "c", "d"} {
			expect(t, "answer", c.append(2, word).Status, OK)
			c.RunFor(30 * time.Millisecond)
		}
		n := c.replica(3)
		if n.log.Base().Index < 3 || !n.followsPrimary() {
			t.Fatalf("%v: the backup has not saved its state: %s", mode, n.Status())
		}
		last, commit := n.log.Last(), n.commit
		early := &Part{Prev: Position{Term: 1, Index: 1}, Entries: []Entry{{Index: 2, Term: 1}}}
		state := &Part{Prev: early.Prev, State: n.state()}
		for _, following := range []bool{true, false} {
			n.view.Number = 2
			if following {
				n.view.Number = 1
			}
			expect(t, mode.String()+": an early part matches", n.appendPart(early), following || mode != Async)
			if following || mode != Async {
				expect(t, mode.String()+": an early state matches", n.appendPart(state), true)
				expect(t, mode.String()+": end of log and commit index", []any{n.log.Last(), n.commit}, []any{last, commit})
			}
		}
	}
}

// Truncation and a state transfer that removes applied entries lower the commit
// index, the stored high watermark, and the index that the observer knows to be
// durable.
func TestTruncationLowersHighWatermark(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 2, Async, func(o *Options) { o.SaveEvery = 4 })
	c.RunFor(10 * time.Millisecond)
	for _, word := range []string{"a", "b", "c", "d", "e"} {
		expect(t, "answer", c.append(2, word).Status, OK)
		c.RunFor(30 * time.Millisecond)
	}
	n := c.replica(3)
	before := n.state()
	storedHighWatermark := func() uint64 {
		_, highWatermark, err := decodeMetadata(n.log.Metadata())
		expect(t, "error", err, nil)
		return highWatermark
	}
	base := n.log.Base().Index
	if n.commit <= base {
		t.Fatalf("no entries applied after the saved state: %s", n.Status())
	}
	n.truncate(base)
	expect(t, "commit index, high watermark, durable index", []uint64{n.commit, storedHighWatermark(), n.synced}, []uint64{base, base, base})
	n.installState(before)
	expect(t, "commit index, high watermark, durable index", []uint64{n.commit, storedHighWatermark(), n.synced}, []uint64{before.Index, before.Index, before.Index})
}

func TestGatheredOfAnotherViewIsIgnored(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 3, SemiSync, nil)
	c.Partition(2)
	c.RunFor(time.Millisecond)
	n := c.replica(2)
	expect(t, "role", n.role, gathering)
	n.gathered(3, &Gathered{View: n.view.Number - 1})
	n.gathered(4, &Gathered{View: n.view.Number + 1})
	expect(t, "gathered", len(n.parts), 0)
	expect(t, "role", n.role, gathering)
}

func TestUpdatedOfAnotherViewIsIgnored(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 2, Sync, nil)
	c.RunFor(10 * time.Millisecond)
	n := c.replica(2)
	match := n.peers[0].match
	for _, view := range []uint64{n.view.Number - 1, n.view.Number + 1} {
		n.updated(3, &Updated{View: view, Match: match + 1, Round: n.round + 1})
	}
	expect(t, "match", n.peers[0].match, match)
	expect(t, "round", n.peers[0].round, n.round)
}

func TestRestartedReplicaAppliesUpToHighWatermark(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 2, Sync, nil)
	c.RunFor(10 * time.Millisecond)
	for _, word := range []string{"a", "b"} {
		expect(t, "answer", c.append(2, word).Status, OK)
		c.RunFor(30 * time.Millisecond)
	}
	c.Partition(3)
	c.Crash(3)
	c.Restart(3)
	c.RunFor(time.Millisecond)
	index, values := c.replica(3).Applied()
	expect(t, "applied", index, uint64(2))
	expect(t, "value", values["k"], "a")
}

// A backup reports that it lacks an entry. The report arrives after the primary
// has sent this entry and many more.
func TestDelayedMismatchIsIgnored(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 2, Sync, func(o *Options) { o.MaxEntries = 1 })
	c.RunFor(10 * time.Millisecond)
	for range 50 {
		expect(t, "answer", c.append(2, "a").Status, OK)
	}
	n := c.replica(2)
	delayed := &Updated{View: 1, Round: n.peers[0].round - 20, Last: Position{Term: 1, Index: 2}}
	n.Receive(3, delayed)
	began := c.Now()
	expect(t, "answer", c.append(2, "b").Status, OK)
	expect(t, "duration", c.Now()-began, 4*time.Millisecond)
}

// In async mode a replaced primary has applied entries that the new one lacks.
// It receives one entry at a time, and its log does not match the new primary's
// until it has truncated its own entries.
func TestAsyncReplicaTruncatesDivergingEntries(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{Record: true}), 3, Async, func(o *Options) { o.MaxEntries = 1 })
	c.RunFor(10 * time.Millisecond)
	expect(t, "answer", c.append(2, "a").Status, OK)
	expect(t, "answer", c.append(2, "b").Status, OK)
	c.RunFor(1500 * time.Microsecond)
	c.Impose(network.Condition{From: []int{2}, To: []int{1, 3, 4}, Cut: true}) // it receives messages, but its own are lost
	for _, word := range []string{"x", "y", "z"} {
		expect(t, "answer", c.append(2, word).Status, OK)
	}
	c.Buggify(wholeState, choice.Always)
	c.Buggify(earlyState, choice.Always)
	c.RunWhile(func() bool { return !c.replica(3).leads() }, c.Now()+time.Second)
	c.Buggify(wholeState, 0)
	c.Buggify(earlyState, 0)
	c.RunFor(2 * time.Millisecond)
	c.Heal()
	began := len(c.Trace().Events)
	c.RunFor(10 * time.Second)
	for _, id := range []sim.NodeID{2, 4} {
		_, want := c.replica(3).Applied()
		_, got := c.replica(id).Applied()
		expect(t, "values of node "+c.Name(id), got, want)
		expect(t, "settled", c.replica(id).Settled(), true)
	}
	if events := len(c.Trace().Events) - began; events > 100_000 {
		t.Errorf("%d events in ten idle seconds", events)
	}
}

// A replica outside the view has caught up if it has all updates that were
// acknowledged when the primary sent the Update, and the first entry of the
// view.
func TestCaughtUpReplicaHasAcknowledgedUpdates(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 2, Sync, nil)
	c.RunFor(10 * time.Millisecond)
	n := c.replica(2)
	n.viewStart = 3
	for _, test := range []struct {
		match, commit uint64
		want          bool
	}{{0, 0, false}, {2, 2, false}, {3, 3, true}, {4, 5, false}, {5, 5, true}, {6, 5, true}} {
		n.Receive(3, &Updated{View: 1, Match: test.match, Commit: test.commit, Round: n.peers[0].round + 1})
		expect(t, fmt.Sprintf("%+v", test), n.peers[0].caughtUp, test.want)
	}
}

// A backup may have entries after those that the Update confirms.
func TestBackupConfirmsOnlyReceivedEntries(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 2, Sync, nil)
	c.RunFor(10 * time.Millisecond)
	for _, word := range []string{"a", "b"} {
		expect(t, "answer", c.append(2, word).Status, OK)
	}
	c.replica(2).peers[0].match = 0
	c.replica(3).Receive(2, &Update{View: 1, Part: Part{Prev: Position{Term: 1, Index: 1}}})
	c.RunFor(1500 * time.Microsecond)
	expect(t, "match", c.replica(2).peers[0].match, uint64(1))
}

// A restarted backup gets the next entries as soon as it answers.
func TestCatchUpDoesNotWaitForPingInterval(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 2, Sync, func(o *Options) { o.MaxEntries = 1 })
	c.RunFor(10 * time.Millisecond)
	c.Crash(3)
	c.RunFor(200 * time.Millisecond)
	for range 100 {
		expect(t, "answer", c.append(2, "a").Status, OK)
	}
	c.Restart(3)
	c.RunFor(250 * time.Millisecond) // 2 ms for each entry, and the new view
	expect(t, "entries", c.replica(3).log.LastIndex() >= 102, true)
}

// The log of a backup ends at the same position as the primary's, but the
// backup lacks earlier entries.
func TestMismatchIsAnsweredWithState(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{Record: true}), 2, Async, nil)
	c.RunFor(10 * time.Millisecond)
	n := c.replica(2)
	before := len(c.Trace().Events)
	n.Receive(3, &Updated{View: 1, Round: n.round + 1, Last: n.log.Last(), Base: Position{Term: 1, Index: 9}})
	sent := 0
	for _, e := range c.Trace().Events[before:] {
		if e.Kind == sim.SendEvent && e.Name == "Update" {
			sent++
		}
	}
	expect(t, "updates sent", sent, 1)
}
