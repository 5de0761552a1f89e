package raft

import (
	"errors"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/internal/core/engine"
	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/protocols/replog"
	"seedbed.example/protocols/wal"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

func must(t rapid.TB, err error) {
	if err != nil {
		t.Fatal(err)
	}
}

// A server must not continue with a log or a snapshot that has changed on disk.
func TestServerHaltsOnCorruptDisk(t *testing.T) {
	for _, name := range []string{replog.LogName, replog.SnapshotName} {
		c := newLedCluster(t, 1, func(o *Options) { o.SnapshotEvery = 3 })
		c.open(1)
		for range 5 {
			c.propose(1, "word")
		}
		c.Crash(1)
		file, err := c.Disk(1).Open(name)
		must(t, err)
		one := make([]byte, 1)
		_, err = file.ReadAt(one, 20)
		must(t, err)
		one[0] ^= 8
		_, err = file.WriteAt(one, 20)
		must(t, err)
		c.Restart(1)
		c.RunFor(time.Millisecond)
		if reason := c.HaltReason(1); c.Up(1) || !errors.Is(reason, wal.ErrCorrupt) {
			t.Errorf("%s is corrupt: up %v, %v", name, c.Up(1), reason)
		}
	}
}

func TestServerHaltsIfSnapshotIsMissing(t *testing.T) {
	c := newCluster(1, nil, nil)
	s, err := replog.Open(c.Disk(1), encodeTerm(1, 0))
	must(t, err)
	must(t, s.Save(&replog.Snapshot{Position: Position{Term: 1, Index: 3}}))
	must(t, s.Compact())
	must(t, c.Disk(1).Remove(replog.SnapshotName))
	c.RunFor(time.Millisecond)
	if c.Up(1) || c.HaltReason(1) == nil {
		t.Error("a server runs without the snapshot before its log")
	}
}

// A server halts after a disk error. What it finds in the page cache when it restarts must survive a crash.
func TestServerHaltsOnFailedSync(t *testing.T) {
	r := newRig(t, 3, nil)
	r.Disk(1).SetConditions(storage.Conditions{SyncFailure: choice.Always, Lose: choice.Always})
	expect(t, "answer", r.say(2, &AppendEntries{Term: 1, Entries: entries(1, 1)}), nil)
	expect(t, "up", r.Up(1), false)
	r.Disk(1).SetConditions(protocoltest.LoseUnsynced)
	r.RunFor(engine.DefaultRestartAfter)
	expect(t, "log after the restart", r.terms(), []uint64{1})
	r.Crash(1)
	r.Restart(1)
	r.RunFor(time.Millisecond)
	expect(t, "log after a crash", r.terms(), []uint64{1})
}
