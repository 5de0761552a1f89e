package replog

import (
	"runtime"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/protocols/encoding"
	"seedbed.example/protocols/wal"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// idle is a host on which disk operations take no time.
type idle struct{}

func (idle) Spend(time.Duration) {}

func newDisk() *simdisk.Disk { return simdisk.New(choice.Zero{}, "node 1", idle{}) }

func open(t rapid.TB, disk storage.Disk) *Store {
	s, err := Open(disk, []byte("new"))
	must(t, err)
	return s
}

func must(t rapid.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A content is everything that a store has.
type content struct {
	Base     Position
	Digest   uint64
	Entries  []Entry
	Metadata string
	Data     string // of the snapshot
}

func contentOf(s *Store) content {
	c := content{Base: s.Base(), Digest: s.baseDigest, Entries: append([]Entry(nil), s.entries...), Metadata: string(s.Metadata())}
	if s.Snapshot() != nil {
		c.Data = string(s.Snapshot().Data)
	}
	return c
}

func difference(got, want content) string {
	return cmp.Diff(want, got, cmp.AllowUnexported(Entry{}), cmpopts.EquateEmpty())
}

func drawEntry(t *rapid.T, index uint64) Entry {
	return Entry{
		Index: index, Term: rapid.Uint64().Draw(t, "term"), Kind: rapid.Uint8().Draw(t, "kind"),
		Session: rapid.Uint64().Draw(t, "session"), Sequence: rapid.Uint64().Draw(t, "sequence"),
		Command: rapid.SliceOfN(rapid.Byte(), 0, 700).Draw(t, "command"),
	}
}

// After a crash, a store has everything that was synced. After a crash between Save and
// Compact, the log starts after the snapshot.
func TestSyncedChangesSurviveCrash(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		disk := newDisk()
		disk.SetConditions(protocoltest.LoseUnsynced)
		s := open(t, disk)
		durable := contentOf(s)
		for range rapid.IntRange(1, 20).Draw(t, "steps") {
			switch rapid.IntRange(0, 6).Draw(t, "step") {
			case 0:
				s.SetMetadata([]byte(rapid.String().Draw(t, "metadata")))
			case 1, 2:
				s.Truncate(rapid.Uint64Range(s.Base().Index, s.LastIndex()).Draw(t, "kept"))
				s.Append(drawEntry(t, s.LastIndex()+1))
			case 3:
				must(t, s.Sync())
				durable = contentOf(s)
			case 4:
				index := rapid.Uint64Range(s.Base().Index, s.LastIndex()).Draw(t, "covered")
				must(t, s.Save(s.SnapshotAt(index, []byte("state"))))
				must(t, s.Compact())
				durable = contentOf(s)
			case 5:
				far := Position{rapid.Uint64().Draw(t, "term"), s.LastIndex() + 1}
				must(t, s.Save(&Snapshot{far, 7, []byte("of another")}))
				durable = content{Base: far, Digest: 7, Metadata: durable.Metadata, Data: "of another"}
				disk.Crash()
				s = open(t, disk)
				if diff := difference(contentOf(s), durable); diff != "" {
					t.Fatalf("after a crash behind a snapshot (-want +got):\n%s", diff)
				}
			case 6:
				disk.Crash()
				s = open(t, disk)
				if diff := difference(contentOf(s), durable); diff != "" {
					t.Fatalf("after a crash (-want +got):\n%s", diff)
				}
			}
		}
	})
}

// If the log has the snapshot's last entry, the entries after it are kept.
func TestCrashBetweenSaveAndCompactLosesNothing(t *testing.T) {
	for term, kept := range map[uint64]uint64{1: 3, 2: 2} {
		disk := newDisk()
		s := open(t, disk)
		for index := uint64(1); index <= 3; index++ {
			s.Append(Entry{Index: index, Term: 1})
		}
		must(t, s.Sync())
		digest, _ := s.Digest(2)
		must(t, s.Save(&Snapshot{Position: Position{term, 2}, Digest: digest}))
		whole, _ := s.Digest(3)
		disk.Crash()
		s = open(t, disk)
		if s.Base() != (Position{term, 2}) || s.LastIndex() != kept {
			t.Errorf("a snapshot up to entry 2 of term %d: the log starts after %v and ends at %v", term, s.Base(), s.Last())
		}
		if got, _ := s.Digest(3); kept == 3 && got != whole {
			t.Errorf("digest %x, and %x before", got, whole)
		}
	}
}

// A process that restarts finds records that were written but not synced. They must be
// durable before the caller relies on them.
func TestRecordsFoundAtRestartAreDurable(t *testing.T) {
	disk := newDisk()
	disk.SetConditions(protocoltest.LoseUnsynced)
	s := open(t, disk)
	s.SetMetadata([]byte("written"))
	must(t, s.Write())
	open(t, disk)
	disk.Crash()
	if got := string(open(t, disk).Metadata()); got != "written" {
		t.Errorf("metadata %q", got)
	}
}

// A breaking disk fails after a number of renames and directory syncs.
type breaking struct {
	storage.Disk
	operations int // that it still carries out
}

func (b *breaking) Rename(from, to string) error {
	if b.operations--; b.operations < 0 {
		return storage.ErrCrashed
	}
	return b.Disk.Rename(from, to)
}

func (b *breaking) SyncDir() error {
	if b.operations--; b.operations < 0 {
		return storage.ErrCrashed
	}
	return b.Disk.SyncDir()
}

// A server that installs the state of another can replace a snapshot by an older one. After
// a crash at any time, the store has either the old or the new state.
func TestCrashWhileSavingOlderSnapshotLeavesOldOrNewState(t *testing.T) {
	found := make(map[string]bool)
	for stop := range 8 {
		under := newDisk()
		under.SetConditions(protocoltest.LoseUnsynced)
		disk := &breaking{under, 100}
		s := open(t, disk)
		for index := uint64(1); index <= 4; index++ {
			s.Append(Entry{Index: index, Term: 1})
		}
		digest, _ := s.Digest(3)
		must(t, s.Save(&Snapshot{Position{1, 3}, digest, []byte("old")}))
		must(t, s.Compact())
		disk.operations = stop
		if s.Save(&Snapshot{Position{1, 2}, 7, []byte("new")}) == nil {
			_ = s.Compact()
		}
		under.Crash()
		got := contentOf(open(t, under))
		found[got.Data] = true
		want := map[string]content{
			"old": {Base: Position{1, 3}, Digest: digest, Entries: got.Entries, Metadata: "new", Data: "old"},
			"new": {Base: Position{1, 2}, Digest: 7, Metadata: "new", Data: "new"},
		}[got.Data]
		if diff := difference(got, want); diff != "" {
			t.Errorf("after %d operations (-want +got):\n%s", stop, diff)
		}
	}
	if !found["old"] || !found["new"] {
		t.Error("not every outcome was reached:", found)
	}
}

func TestOpenRejectsLogWithoutSnapshot(t *testing.T) {
	for _, snapshot := range []*Snapshot{nil, {Position: Position{1, 2}}} {
		disk := newDisk()
		s := open(t, disk)
		must(t, s.Save(&Snapshot{Position: Position{1, 3}}))
		must(t, s.Compact())
		if snapshot == nil {
			must(t, disk.Remove(SnapshotName))
		} else {
			must(t, wal.Save(disk, SnapshotName, snapshot.encode(nil)))
		}
		if _, err := Open(disk, nil); err == nil {
			t.Errorf("opened a log that starts after 3, with the snapshot %v", snapshot)
		}
	}
}

// Metadata such as a vote is only in the log, so a log that is missing is an error too.
func TestOpenRejectsSnapshotWithoutLog(t *testing.T) {
	disk := newDisk()
	s := open(t, disk)
	s.SetMetadata([]byte("a vote"))
	must(t, s.Save(&Snapshot{Position: Position{1, 3}}))
	must(t, s.Compact())
	must(t, disk.Remove(LogName))
	if _, err := Open(disk, nil); err == nil {
		t.Error("opened a snapshot without its log")
	}
}

// Opening a store allocates the same memory per entry, however many there are.
func TestOpenTakesLinearTime(t *testing.T) {
	allocated := func(entries int) uint64 {
		disk := newDisk()
		s := open(t, disk)
		for i := range entries {
			s.Append(Entry{Index: uint64(i + 1), Term: 1})
		}
		must(t, s.Sync())
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		open(t, disk)
		runtime.ReadMemStats(&after)
		return after.TotalAlloc - before.TotalAlloc
	}
	if few, many := allocated(1000), allocated(8000); many > 16*few {
		t.Errorf("%d bytes for 1,000 entries, and %d for 8,000", few, many)
	}
}

func TestOpenRejectsGapInLog(t *testing.T) {
	for index, ok := range map[uint64]bool{5: false, 6: true, 7: true, 8: true, 9: false} {
		disk := newDisk()
		s := open(t, disk)
		must(t, s.Save(&Snapshot{Position: Position{1, 5}}))
		must(t, s.Compact())
		s.Append(Entry{Index: 6, Term: 1})
		s.Append(Entry{Index: 7, Term: 1})
		s.write(&Entry{Index: index, Term: 1})
		must(t, s.Write())
		if _, err := Open(disk, nil); (err == nil) != ok {
			t.Errorf("entry %d behind 6..7 after 5: %v", index, err)
		}
	}
}

func TestEntriesAndSnapshotsAreDecodedAsEncoded(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		e := drawEntry(t, rapid.Uint64().Draw(t, "index"))
		r := encoding.Reader{Data: e.encode(nil)}
		if diff := cmp.Diff(e, readEntry(&r), cmpopts.IgnoreUnexported(Entry{}), cmpopts.EquateEmpty()); diff != "" || r.End() != nil {
			t.Fatalf("entry, %v (-want +got):\n%s", r.End(), diff)
		}
		s := &Snapshot{Position{rapid.Uint64().Draw(t, "term"), rapid.Uint64().Draw(t, "index")}, rapid.Uint64().Draw(t, "digest"), rapid.SliceOf(rapid.Byte()).Draw(t, "data")}
		read, err := decodeSnapshot(s.encode(nil))
		if diff := cmp.Diff(s, read, cmpopts.EquateEmpty()); diff != "" || err != nil {
			t.Fatalf("snapshot, %v (-want +got):\n%s", err, diff)
		}
	})
}

// FuzzRecord replays an arbitrary record with a valid checksum. It must not panic, and what
// it accepts must be the same when the store is written and opened again.
func FuzzRecord(f *testing.F) {
	f.Add(encodeBase(nil, Position{2, 5}))
	f.Add([]byte{metadataRecord, 3, 2})
	f.Add((&Entry{Index: 1, Term: 3, Command: []byte("word")}).encode([]byte{entryRecord}))
	f.Fuzz(func(t *testing.T, record []byte) {
		disk := newDisk()
		s := open(t, disk)
		if s.replay(record) != nil {
			return
		}
		if s.base.Index > 0 {
			must(t, s.Save(&Snapshot{Position: s.base}))
		}
		must(t, s.rewrite())
		want := contentOf(s)
		if diff := difference(contentOf(open(t, disk)), want); diff != "" {
			t.Errorf("taken, kept and taken (-want +got):\n%s", diff)
		}
	})
}

func FuzzDecodeSnapshot(f *testing.F) {
	f.Add((&Snapshot{Position{2, 5}, 7, []byte("state")}).encode(nil))
	f.Fuzz(func(t *testing.T, data []byte) {
		s, err := decodeSnapshot(data)
		if err != nil {
			return
		}
		if again, err := decodeSnapshot(s.encode(nil)); err != nil || cmp.Diff(s, again) != "" {
			t.Errorf("decoded %v, and of that %v, %v", s, again, err)
		}
	})
}
