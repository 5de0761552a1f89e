package simdisk_test

import (
	"errors"
	"strings"
	"testing"

	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// sectors returns one sector for each letter, filled with it.
func sectors(letters string) string {
	var b strings.Builder
	for _, letter := range letters {
		b.WriteString(strings.Repeat(string(letter), storage.SectorSize))
	}
	return b.String()
}

func TestUnreadableSectorsStaySoUntilCompletelyWritten(t *testing.T) {
	d := newDisk(choice.Seed(1), storage.Conditions{})
	f := create(t, d, "file")
	write(t, f, sectors("abcd"))
	read := func(sector int) error {
		_, err := f.ReadAt(make([]byte, storage.SectorSize), int64(sector*storage.SectorSize))
		return err
	}
	d.SetConditions(storage.Conditions{Unreadable: choice.Always})
	for sector := range 2 {
		if err := read(sector); !errors.Is(err, storage.ErrIO) {
			t.Fatalf("sector %d: got error %v, want %v", sector, err, storage.ErrIO)
		}
	}
	d.SetConditions(storage.Conditions{})
	if read(2) != nil || read(3) != nil {
		t.Error("sectors that were not read are unreadable")
	}
	d.Crash()
	f = open(t, d, "file")
	if _, err := f.WriteAt([]byte("a part"), 10); err != nil {
		t.Error(err)
	}
	if err := read(0); !errors.Is(err, storage.ErrIO) {
		t.Errorf("after a crash and a partial write: got error %v, want %v", err, storage.ErrIO)
	}
	_, err := f.WriteAt([]byte(sectors("A")), 0)
	check(t, err)
	if err := read(0); err != nil {
		t.Errorf("after a complete write: %v", err)
	}
	if err := read(1); !errors.Is(err, storage.ErrIO) {
		t.Errorf("the next sector, which was not written: got error %v", err)
	}
	check(t, f.Truncate(storage.SectorSize))
	write(t, f, "short")
	if got, want := content(t, d, "file"), sectors("A")+"short"; got != want {
		t.Error("a sector that was truncated and written again is unreadable")
	}
}

func TestSectorsBecomeUnreadableAtTheirRate(t *testing.T) {
	const count = 2000
	d := newDisk(choice.Seed(1), storage.Conditions{Unreadable: 10 * choice.Percent})
	f := create(t, d, "file")
	write(t, f, sectors(strings.Repeat("x", count)))
	bad := 0
	for sector := range count {
		if _, err := f.ReadAt(make([]byte, 1), int64(sector*storage.SectorSize)); err != nil {
			bad++
		}
	}
	if bad < count*8/100 || bad > count*12/100 {
		t.Errorf("%d of %d sectors are unreadable, want about 10%%", bad, count)
	}
}

// misdirected writes and syncs text, calls change on a disk that misdirects all
// synced writes, and returns the contents of the file before and after a crash.
func misdirected(t testing.TB, seed choice.Source, text string, change func(f storage.File)) (before, after string) {
	t.Helper()
	d := newDisk(seed, storage.Conditions{})
	f := create(t, d, "file")
	write(t, f, text)
	check(t, f.Sync())
	check(t, d.SyncDir())
	d.SetConditions(storage.Conditions{Misdirect: choice.Always, Lose: choice.Always})
	change(f)
	before = content(t, d, "file")
	d.Crash()
	return before, content(t, d, "file")
}

func TestAMisdirectedWriteOverwritesAnotherSector(t *testing.T) {
	found := make(map[string]bool)
	for seed := range choice.Seed(50) {
		before, after := misdirected(t, seed, sectors("abcd"), func(f storage.File) {
			_, err := f.WriteAt([]byte(sectors("BC")), storage.SectorSize)
			check(t, err)
			check(t, f.Sync())
		})
		if before != sectors("aBCd") {
			t.Fatalf("seed %d: the fault is visible before the crash", seed)
		}
		for _, possible := range []string{"BbCd", "abCB", "CBcd", "aBcC"} {
			if after == sectors(possible) {
				found[possible] = true
			}
		}
	}
	if len(found) != 4 {
		t.Errorf("got %v, want each of B and C in place of each of a and d", found)
	}
}

// Disks write whole sectors, even for a small append.
func TestAMisdirectedAppendOverwritesAWholeSector(t *testing.T) {
	_, after := misdirected(t, choice.Seed(1), sectors("a")+"begun", func(f storage.File) {
		write(t, f, ", ended")
		check(t, f.Sync())
	})
	rest := func(text string, length int) string { return text + strings.Repeat("\x00", length-len(text)) }
	if after != rest("begun, ended", storage.SectorSize)+rest("begun", len("begun, ended")) {
		t.Errorf("got %q", after)
	}
}

func TestUnsyncedWritesAreNotMisdirected(t *testing.T) {
	if _, after := misdirected(t, choice.Seed(1), sectors("ab"), func(f storage.File) { write(t, f, sectors("c")) }); after != sectors("ab") {
		t.Error("a lost write has changed the file")
	}
}

func TestWritesToAFileOfOneSectorAreNotMisdirected(t *testing.T) {
	if _, after := misdirected(t, choice.Seed(1), "one, ", func(f storage.File) {
		write(t, f, "two")
		check(t, f.Sync())
	}); after != "one, two" {
		t.Errorf("got %q", after)
	}
}

func TestWritingAMisdirectedSectorAgainRepairsOnlyThisSector(t *testing.T) {
	d := newDisk(choice.Seed(1), storage.Conditions{})
	f := create(t, d, "file")
	write(t, f, sectors("ab"))
	check(t, f.Sync())
	check(t, d.SyncDir())
	d.SetConditions(storage.Conditions{Misdirect: choice.Always})
	_, err := f.WriteAt([]byte(sectors("B")), storage.SectorSize)
	check(t, err)
	check(t, f.Sync())
	d.SetConditions(storage.Conditions{})
	_, err = f.WriteAt([]byte("B"), storage.SectorSize)
	check(t, err)
	check(t, f.Sync())
	d.Crash()
	if got := content(t, d, "file"); got != sectors("BB") {
		t.Errorf("the sectors are %c and %c, want B and B", got[0], got[storage.SectorSize])
	}
	f = open(t, d, "file")
	_, err = f.WriteAt([]byte(sectors("a")), 0)
	check(t, err)
	d.Crash() // loses nothing
	if got := content(t, d, "file"); got != sectors("aB") {
		t.Error("a sector that was written again is still wrong")
	}
}

func TestDurableWritesAreNotMisdirectedByALaterSync(t *testing.T) {
	d := newDisk(choice.Seed(1), storage.Conditions{SyncFailure: choice.Always})
	f := create(t, d, "file")
	write(t, f, sectors("aaaaaaaa"))
	if err := f.Sync(); err == nil {
		t.Fatal("the sync succeeded")
	}
	d.SetConditions(storage.Conditions{})
	write(t, f, sectors("bc"))
	check(t, f.Sync())
	d.SetConditions(storage.Conditions{Misdirect: choice.Always})
	check(t, f.Sync())
	d.Crash()
	if got, want := content(t, d, "file"), strings.Repeat("\x00", block)+sectors("bc"); got != want {
		t.Errorf("the sectors begin with %q, %q, %q", got[0], got[block], got[block+storage.SectorSize])
	}
}
