package lsm

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"seedbed.example/internal/core/simdisk"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// A host is the machine of a disk that takes no time.
type host struct{}

func (host) Spend(time.Duration) {}

func newDisk(source choice.Source) *simdisk.Disk { return simdisk.New(source, "test", host{}) }

// A tester is a test, or one with random inputs.
type tester interface {
	Helper()
	Fatal(args ...any)
}

func openStore(t tester, disk storage.Disk, o Options) *store {
	t.Helper()
	o = o.withDefaults()
	s, err := open(disk, &o, func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// A reference is a store whose contents are known after each write.
type reference struct {
	*store
	t         *rapid.T
	contents  []map[string]string // after each write since the last start
	first     uint64              // the number of the first one
	snapshots []uint64
}

func (r *reference) check(err error) {
	r.t.Helper()
	if err != nil {
		r.t.Fatal(err)
	}
}

func (r *reference) at(write uint64) map[string]string { return r.contents[write-r.first] }

func (r *reference) set(key, value string, deleted bool) {
	r.check(r.store.set(key, value, deleted))
	next := maps.Clone(r.contents[len(r.contents)-1])
	if next[key] = value; deleted {
		delete(next, key)
	}
	r.contents = append(r.contents, next)
}

// expect checks the contents of a snapshot, which are scanned some rows at a time.
func (r *reference) expect(at uint64, limit int) {
	r.t.Helper()
	got, from := make(map[string]string), ""
	for {
		rows, err := r.scan(from, limit, at)
		r.check(err)
		for _, row := range rows {
			if row.Key < from {
				r.t.Fatalf("%q comes after %q", row.Key, from)
			}
			got[row.Key], from = row.Value, row.Key+"\x00"
		}
		if len(rows) < limit {
			break
		}
	}
	if !maps.Equal(got, r.at(at)) {
		r.t.Fatalf("at write %d: got %v, want %v", at, got, r.at(at))
	}
	for i := range keys {
		key := fmt.Sprint("k", i)
		value, found, err := r.get(key, at)
		r.check(err)
		if want, exists := r.at(at)[key]; value != want || found != exists {
			r.t.Fatalf("%s at write %d: got %q, %v, want %q, %v", key, at, value, found, want, exists)
		}
	}
}

const keys = 8

// Whatever is written, flushed and compacted, every snapshot has the contents that it had in the
// beginning. After a crash, the store has all writes up to one that is not before the last commit.
func TestStoreIsAMap(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		disk := newDisk(choice.Seed(rapid.Uint64().Draw(t, "seed")))
		disk.SetConditions(storage.Conditions{Lose: 30 * choice.Percent, Tear: 30 * choice.Percent, Reorder: rapid.Bool().Draw(t, "reorder")})
		o := Options{
			Compaction: Compaction(rapid.IntRange(0, 2).Draw(t, "compaction")), Fanout: rapid.IntRange(2, 3).Draw(t, "fanout"),
			Memtable: rapid.SampledFrom([]int{1, 30, 300}).Draw(t, "memtable"), Block: rapid.IntRange(1, 200).Draw(t, "block"),
		}
		r := &reference{store: openStore(t, disk, o), t: t, contents: []map[string]string{{}}}
		value := 0
		write := func(t *rapid.T) {
			value++
			key := fmt.Sprint("k", rapid.IntRange(0, keys-1).Draw(t, "key"))
			if rapid.IntRange(0, 3).Draw(t, "delete") == 0 {
				r.set(key, "", true)
			} else {
				r.set(key, fmt.Sprintf("%0*d", rapid.SampledFrom([]int{1, 30, 600}).Draw(t, "length"), value), false)
			}
		}
		t.Repeat(map[string]func(*rapid.T){
			"write": write,
			"write and commit": func(t *rapid.T) {
				write(t)
				r.check(r.commit())
			},
			"commit":  func(t *rapid.T) { r.check(r.commit()) },
			"flush":   func(t *rapid.T) { _, err := r.flushSome(); r.check(err) },
			"compact": func(t *rapid.T) { _, err := r.compactSome(); r.check(err) },
			"work":    func(t *rapid.T) { work(t, r.store) },
			"read":    func(t *rapid.T) { r.expect(r.visible(), rapid.IntRange(1, 5).Draw(t, "rows")) },
			"open snapshot": func(t *rapid.T) {
				r.snapshots = append(r.snapshots, r.snapshot())
			},
			"close snapshot": func(t *rapid.T) {
				if len(r.snapshots) == 0 {
					t.Skip("there is none")
				}
				r.expect(r.snapshots[0], 3)
				r.release(r.snapshots[0])
				r.snapshots = r.snapshots[1:]
			},
			"crash": func(t *rapid.T) {
				before := r.store
				disk.Crash()
				r.store, r.snapshots = openStore(t, disk, o), nil
				if r.written < before.durable || r.written > before.written {
					t.Fatalf("the store has %d writes, want %d to %d", r.written, before.durable, before.written)
				}
				r.contents, r.first = []map[string]string{r.at(r.written)}, r.written
				r.expect(r.written, 100)
			},
		})
	})
}

// A commit syncs the log of the memtable. So the memtable can't be replaced between a write and its commit.
func TestFlushEndsBetweenAWriteAndItsCommit(t *testing.T) {
	disk, o := newDisk(choice.Zero{}), Options{Memtable: 1}
	disk.SetConditions(storage.Conditions{Lose: choice.Always})
	s := openStore(t, disk, o)
	err := errors.Join(s.set("a", "1", false), s.commit(), s.set("b", "1", false))
	_, flushed := s.flushSome()
	if err := errors.Join(err, flushed, s.commit()); err != nil {
		t.Fatal(err)
	}
	disk.Crash()
	if s := openStore(t, disk, o); s.written != 2 {
		t.Errorf("after a crash the store has %d writes, want 2", s.written)
	}
}

// work does all background work that there is.
func work(t tester, s *store) {
	t.Helper()
	for left := 1; left > 0; {
		flushed, err := s.flushSome()
		if err != nil {
			t.Fatal(err)
		}
		compacted, err := s.compactSome()
		if err != nil {
			t.Fatal(err)
		}
		left = flushed + compacted
	}
}

// fill writes keys in a random order, each several times.
func fill(t testing.TB, s *store, writes int) {
	t.Helper()
	key := choice.NewStream(choice.Seed(1), "test", "key")
	for range writes {
		if err := errors.Join(s.set(fmt.Sprintf("key %d", key.N(uint64(writes/4))), "a value of some bytes", false), s.commit()); err != nil {
			t.Fatal(err)
		}
		work(t, s)
	}
}

func TestCompactionKeepsLevelsSmall(t *testing.T) {
	written := make(map[Compaction]int)
	for _, compaction := range []Compaction{Levelled, Tiered, NoCompaction} {
		o := Options{Compaction: compaction, Memtable: 1000, Block: 200, Fanout: 3}
		s := openStore(t, newDisk(choice.Zero{}), o)
		fill(t, s, 4000)
		written[compaction] = s.counts.Stored
		if compaction == NoCompaction {
			if len(s.levels) != 1 || len(s.levels[0]) < 100 {
				t.Errorf("without compaction: %d levels, %d tables in the first", len(s.levels), len(s.levels[0]))
			}
			continue
		}
		if len(s.levels) < 4 {
			t.Errorf("policy %d: %d levels, want more", compaction, len(s.levels))
		}
		limit := o.Memtable
		for i, tables := range s.levels {
			if runs := len(tables); (compaction == Tiered || i == 0) && runs >= o.Fanout {
				t.Errorf("policy %d: level %d has %d runs, want fewer than %d", compaction, i, runs, o.Fanout)
			}
			if compaction == Levelled && i > 0 {
				if size(tables) > limit {
					t.Errorf("level %d has %d bytes, want at most %d", i, size(tables), limit)
				}
				sorted := slices.SortedFunc(slices.Values(tables), func(a, b *table) int { return bytes.Compare(a.smallest, b.smallest) })
				for j := range sorted[1:] {
					if bytes.Compare(sorted[j].largest(), sorted[j+1].smallest) >= 0 {
						t.Errorf("tables of level %d overlap: %q to %q, and %q", i, sorted[j].smallest, sorted[j].largest(), sorted[j+1].smallest)
					}
				}
			}
			limit *= o.Fanout
		}
	}
	if written[Levelled] < written[Tiered]*5/4 || written[Tiered] < 2*written[NoCompaction] {
		t.Errorf("bytes written, by policy: %v", written)
	}
}

// When everything is deleted and merged, nothing is left of what was in tables: neither values nor
// tombstones.
func TestDeletedKeysTakeNoSpace(t *testing.T) {
	s := openStore(t, newDisk(choice.Zero{}), Options{Compaction: Tiered, Memtable: 1000, Fanout: 2})
	for i := range 1000 {
		if err := errors.Join(s.set(fmt.Sprint(i/2), "value", i%2 == 1), s.commit()); err != nil {
			t.Fatal(err)
		}
		work(t, s)
	}
	if s.space() > 0 || s.counts.Stored == 0 {
		t.Errorf("the tables have %d bytes, and %d were written; want 0, and some", s.space(), s.counts.Stored)
	}
}

func TestDamagedFilesAreDetected(t *testing.T) {
	o := Options{Memtable: 1000, Block: 100}
	names := func(disk storage.Disk) []string {
		names, err := disk.List()
		if err != nil {
			t.Fatal(err)
		}
		return names
	}
	build := func() *simdisk.Disk {
		disk := newDisk(choice.Zero{})
		fill(t, openStore(t, disk, o), 100)
		return disk
	}
	for _, name := range names(build()) {
		disk := build()
		file, err := disk.Open(name)
		if err != nil {
			t.Fatal(err)
		}
		data, err := storage.ReadAll(file)
		if err != nil {
			t.Fatal(err)
		}
		expect := func(change string) {
			t.Helper()
			options := o.withDefaults()
			s, err := open(disk, &options, func(string) {})
			if err == nil {
				_, err = s.scan("", 1000, s.visible())
			}
			if !errors.Is(err, errCorrupt) {
				t.Fatalf("%s %s: got error %v, want %v", name, change, err, errCorrupt)
			}
		}
		for at := range data {
			if _, err := file.WriteAt([]byte{data[at] ^ 1}, int64(at)); err != nil {
				t.Fatal(err)
			}
			expect(fmt.Sprintf("has changed at byte %d", at))
			if _, err := file.WriteAt(data[at:at+1], int64(at)); err != nil {
				t.Fatal(err)
			}
		}
		if name == manifestName {
			continue // a disk without one is new
		}
		if err := disk.Remove(name); err != nil {
			t.Fatal(err)
		}
		expect("is missing")
	}
}

func TestFilter(t *testing.T) {
	const n = 10_000
	hash := func(i int) uint64 { return hashKey([]byte(fmt.Sprint("key ", i))) }
	var hashes []uint64
	for i := range n {
		hashes = append(hashes, hash(i))
	}
	f := newFilter(hashes)
	wrong := 0
	for i := range 2 * n {
		switch contained := f.mayContain(hash(i)); {
		case i < n && !contained:
			t.Fatalf("key %d is missing", i)
		case i >= n && contained:
			wrong++
		}
	}
	if wrong < n/200 || wrong > n/50 {
		t.Errorf("%d of %d other keys seem to be in the filter, want about 1%%", wrong, n)
	}
}
