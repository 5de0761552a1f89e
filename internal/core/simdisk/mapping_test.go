package simdisk_test

import (
	"testing"

	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// The kernel writes mapped pages back in any order, also on a disk that keeps the order of writes.
func TestMappedPagesSurviveCrashesIndependently(t *testing.T) {
	const page = 4096
	left := make(map[[3]byte]bool)
	for seed := range choice.Seed(100) {
		d := newDisk(seed, storage.Conditions{Lose: choice.Always / 2})
		n := newFile(d)
		check(t, n.Truncate(3*page))
		check(t, n.Sync())
		_, err := n.WriteAt([]byte{1}, 0)
		check(t, err)
		var mapped memory
		n.Map(&mapped)
		mapped.WriteAt([]byte{1}, page)
		mapped.WriteAt([]byte{1}, 2*page)
		d.Crash()
		got := bytesOf(t, n)
		left[[3]byte{got[0], got[page], got[2*page]}] = true
	}
	if len(left) != 8 {
		t.Errorf("of a write and two later pages, crashes leave %v: want all 8 combinations", left)
	}
}

func TestAWriteSurvivesOnlyWithEarlierStoresIntoItsSector(t *testing.T) {
	for seed := range choice.Seed(100) {
		d, n, _ := synced(t, seed, anyFate, make([]byte, block))
		var mapped memory
		n.Map(&mapped)
		mapped.WriteAt([]byte{1}, 0)
		_, err := n.WriteAt([]byte{2}, 1)
		check(t, err)
		if d.Crash(); string(bytesOf(t, n)[:2]) == "\x00\x02" {
			t.Fatalf("seed %d: the store is lost", seed)
		}
	}
}
