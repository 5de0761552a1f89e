package simdisk_test

import (
	"errors"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

const block = simdisk.BlockSize

func TestADiskHoldsWhatItsCapacitySays(t *testing.T) {
	d := newDisk(choice.Zero{}, storage.Conditions{Capacity: 4 * block, Inodes: 3, Lose: choice.Always}) // with the root
	a, b := create(t, d, "a"), create(t, d, "b")
	if _, err := d.Create("c"); !errors.Is(err, storage.ErrFull) {
		t.Errorf("a third file: %v", err)
	}
	write(t, a, "x")
	check(t, a.Sync())
	check(t, d.SyncDir())
	if n, err := b.Write(make([]byte, 3*block)); n != 2*block || !errors.Is(err, storage.ErrFull) {
		t.Errorf("three blocks where two are free: %d, %v", n, err)
	}
	write(t, a, strings.Repeat("x", block-1))
	if n, err := a.Write([]byte("x")); n != 0 || !errors.Is(err, storage.ErrFull) {
		t.Errorf("beyond the last block: %d, %v", n, err)
	}
	check(t, d.Remove("b"))
	write(t, create(t, d, "c"), strings.Repeat("x", 2*block))
	d.Crash()
	if got := d.Used(); got != (simdisk.Space{Blocks: 2, Inodes: 3}) {
		t.Errorf("after a crash has left a byte in a, and b empty, the disk uses %+v", got)
	}
}

// A file takes the blocks that a set of them would have.
func TestFilesTakeTheBlocksThatAreWrittenOrReserved(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		d := newDisk(choice.Zero{}, storage.Conditions{})
		n := newFile(d)
		taken := map[int]bool{}
		for range rapid.IntRange(1, 20).Draw(rt, "operations") {
			from := rapid.IntRange(0, 20).Draw(rt, "from")
			to := from + rapid.IntRange(1, 4).Draw(rt, "blocks")
			operations := []string{"write", "reserve", "punch", "truncate", "crash"}
			operation := rapid.SampledFrom(operations).Draw(rt, "operation")
			var err error
			switch operation {
			case "write":
				_, err = n.WriteAt(make([]byte, (to-from)*block-2), int64(from*block+1))
			case "reserve":
				err = n.Allocate(int64(from*block), int64(to*block), true)
			case "punch":
				err = n.Punch(int64(from*block), int64(to*block), false)
			case "truncate":
				err, to = n.Truncate(int64(from*block)), 100
			case "crash":
				err, to = n.Sync(), from
				d.Crash()
			}
			for i := from; i < to; i++ {
				if taken[i] = true; operation == "punch" || operation == "truncate" {
					delete(taken, i)
				}
			}
			used, want := d.Used(), int64(len(taken))
			if err != nil || n.Stored() != want*block || used.Blocks != want+1 {
				rt.Fatalf("%v; the file takes %d bytes of %+v, want %d blocks", err, n.Stored(), used, want)
			}
		}
	})
}

func TestAnOpenFileKeepsItsSpace(t *testing.T) {
	d := newDisk(choice.Zero{}, storage.Conditions{})
	n := d.NewInode(simdisk.Attributes{})
	check(t, d.Root().Link("file", n))
	n.Open()
	_, _, err := n.Write([]byte("x"), -1)
	check(t, errors.Join(err, d.Remove("file")))
	open := d.Used()
	n.Close()
	closed := d.Used()
	if open != (simdisk.Space{Blocks: 2, Inodes: 2}) || closed != (simdisk.Space{Blocks: 1, Inodes: 1}) {
		t.Errorf("the disk uses %+v while it is open, and then %+v", open, closed)
	}
}
