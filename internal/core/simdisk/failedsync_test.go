package simdisk_test

import (
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

func TestPagesOfAFailedSyncMayBeEvictedLater(t *testing.T) {
	for wait, want := range map[time.Duration][]string{0: {"new"}, time.Second: {"new", "old"}} {
		seen := map[string]bool{}
		for seed := range choice.Seed(30) {
			var now time.Duration
			d := newDisk(seed, storage.Conditions{SyncFailure: choice.Always})
			d.SetClock(func() time.Duration { return now })
			n := newFile(d)
			n.Fill([]byte("old"))
			if _, err := n.WriteAt([]byte("new"), 0); err != nil || !errors.Is(n.Sync(), storage.ErrIO) {
				t.Fatal("the write failed, or the sync did not")
			}
			now += wait
			seen[string(bytesOf(t, n))] = true
			now += time.Hour // writeback does not save a clean page
			if d.Crash(); string(bytesOf(t, n)) != "old" {
				t.Fatalf("after a crash: %q", bytesOf(t, n))
			}
		}
		if got := slices.Sorted(maps.Keys(seen)); !slices.Equal(got, want) {
			t.Errorf("after %v: got %q, want %q", wait, got, want)
		}
	}
}
