package simdisk_test

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

var anyFate = storage.Conditions{Lose: choice.Always / 3, Tear: choice.Always / 3, Reorder: true}

// synced returns a durable file of a disk that has a clock.
func synced(t *testing.T, seed choice.Seed, c storage.Conditions, data []byte) (
	*simdisk.Disk, *simdisk.Inode, *time.Duration,
) {
	d, now := newDisk(seed, c), new(time.Duration)
	d.SetClock(func() time.Duration { return *now })
	n := newFile(d)
	_, err := n.WriteAt(data, 0)
	check(t, errors.Join(err, n.Sync()))
	return d, n, now
}

func TestAFileThatIsRewrittenIsWrittenBackWhenItIsClosed(t *testing.T) {
	for closed, want := range map[bool]string{false: "", true: "new"} {
		d, n, now := synced(t, 1, storage.Conditions{Lose: choice.Always}, []byte("old"))
		n.Open()
		check(t, n.Truncate(0))
		_, err := n.WriteAt([]byte("new"), 0)
		check(t, err)
		if closed {
			n.Close()
		}
		*now = 6 * time.Second
		if d.Crash(); string(bytesOf(t, n)) != want {
			t.Errorf("closed %v: got %q, want %q", closed, bytesOf(t, n), want)
		}
	}
}

func TestAHoleIsAChangeOfTheJournal(t *testing.T) {
	type state struct {
		renamed bool
		first   byte // of the block
	}
	for _, test := range []struct {
		name string
		then func(d *simdisk.Disk, n *simdisk.Inode, now *time.Duration)
		want []state
	}{
		{"nothing", func(*simdisk.Disk, *simdisk.Inode, *time.Duration) {},
			[]state{{false, 1}, {true, 1}, {true, 0}}},
		{"a write", func(_ *simdisk.Disk, n *simdisk.Inode, _ *time.Duration) {
			n.WriteAt(bytes.Repeat([]byte{2}, block), 0)
		}, []state{{false, 1}, {true, 1}, {true, 0}, {true, 2}}},
		{"a directory fsync", func(d *simdisk.Disk, _ *simdisk.Inode, _ *time.Duration) { d.Root().Sync() },
			[]state{{true, 0}}},
		{"a commit", func(_ *simdisk.Disk, _ *simdisk.Inode, now *time.Duration) { *now = 6 * time.Second },
			[]state{{true, 0}}},
	} {
		seen := make(map[state]bool)
		for seed := range choice.Seed(300) {
			d, n, now := synced(t, seed, anyFate, bytes.Repeat([]byte{1}, 2*block))
			check(t, d.Root().Rename("file", d.Root(), "renamed"))
			check(t, n.Punch(0, block, false))
			test.then(d, n, now)
			d.Crash()
			got := bytesOf(t, n)
			if bytes.Count(got[:block], got[:1]) != block || bytes.Count(got[block:], []byte{1}) != block {
				t.Fatalf("then %s, seed %d: a block is torn", test.name, seed)
			}
			seen[state{d.Root().Entry("renamed") != nil, got[0]}] = true
		}
		for _, s := range test.want {
			if !seen[s] || len(seen) != len(test.want) {
				t.Fatalf("then %s: crashes leave %v, want %v", test.name, seen, test.want)
			}
		}
	}
}

func TestAFullDiskFillsTheLastBlock(t *testing.T) {
	d, n, _ := synced(t, 1, storage.Conditions{}, []byte("x"))
	d.SetConditions(storage.Conditions{Full: true})
	if written, err := n.WriteAt(make([]byte, block), 1); written != block-1 || !errors.Is(err, storage.ErrFull) {
		t.Errorf("wrote %d bytes, error %v", written, err)
	}
}

func TestAPinnedFileMeetsNoFault(t *testing.T) {
	d := newDisk(choice.Seed(1), storage.Conditions{ReadFailure: choice.Always})
	n := newFile(d)
	n.Fill([]byte("hosts"))
	n.Pin()
	if string(bytesOf(t, n)) != "hosts" || !d.Idle() {
		t.Error("reading it has used the disk")
	}
	n.WriteAt([]byte("H"), 0)
	if _, err := n.ReadAt(make([]byte, 1), 0); !errors.Is(err, storage.ErrIO) || d.Idle() {
		t.Errorf("after a write: %v", err)
	}
}
