package quorum

import (
	"fmt"
	"testing"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
	"seedbed.example/storage"
)

// onDisk runs f in a process and returns the process's ID.
func onDisk(t *testing.T, w *sim.World, f func(p *sim.Process)) sim.NodeID {
	t.Helper()
	done := false
	id := w.Go("process", func(p *sim.Process) {
		f(p)
		done = true
	})
	w.RunWhile(func() bool { return !done }, sim.MaxTime)
	if !done || len(w.Violations()) > 0 {
		t.Fatal("the process did not finish:", w.Violations())
	}
	return id
}

func TestSyncedVersionsSurviveCrashAndCompaction(t *testing.T) {
	for _, spare := range []int{0, 3, 1000} {
		w := sim.NewWorld(sim.Options{Disk: protocoltest.LoseUnsynced})
		want := make(map[string]Version)
		id := onDisk(t, w, func(p *sim.Process) {
			s := openStore(p)
			for i := range 50 {
				key := fmt.Sprint("key", i%4)
				want[key] = Version{Timestamp{uint64(i + 1), Writer{sim.NodeID(i), 3}}, fmt.Sprint("value", i)}
				s.set(key, want[key])
				s.log.Sync()
				s.compact(spare)
				if outdated, limit := s.log.Len()-len(s.versions), max(spare, len(s.versions)); outdated > limit {
					t.Errorf("%d outdated records, want at most %d", outdated, limit)
				}
			}
		})
		w.Crash(id)
		found := openStore(testHost{t, w.Disk(id)})
		if fmt.Sprint(found.versions) != fmt.Sprint(want) {
			t.Errorf("spare %d: found %v, want %v", spare, found.versions, want)
		}
		if limit := len(want) + max(spare, len(want)); found.log.Len() > limit {
			t.Errorf("spare %d: %d records, want at most %d", spare, found.log.Len(), limit)
		}
	}
}

// A replica with many keys doesn't write all of them again after every few changes.
func TestLogDoublesBeforeCompaction(t *testing.T) {
	const keys, rounds = 1000, 10
	w := sim.NewWorld(sim.Options{})
	replaced := 0
	onDisk(t, w, func(p *sim.Process) {
		s := openStore(p)
		for i := uint64(1); i <= keys*rounds; i++ {
			s.set(fmt.Sprint(i%keys), Version{Timestamp{i, Writer{1, 1}}, "value"})
			before := s.log.Len()
			s.compact(10)
			if s.log.Len() < before {
				replaced++
			}
		}
	})
	if replaced < rounds/2 || replaced > rounds {
		t.Errorf("the log was replaced %d times in %d rounds, want about once in each", replaced, rounds)
	}
}

func TestIncarnationsAreCounted(t *testing.T) {
	w := sim.NewWorld(sim.Options{Disk: protocoltest.LoseUnsynced})
	var incarnations []uint64
	id := w.Go("process", func(p *sim.Process) {
		incarnation := nextIncarnation(p)
		incarnations = append(incarnations, incarnation)
	})
	for range 3 {
		w.RunFor(0)
		w.Crash(id)
		w.Restart(id)
	}
	w.RunFor(0)
	if fmt.Sprint(incarnations) != "[1 2 3 4]" {
		t.Errorf("incarnations %v, want [1 2 3 4]", incarnations)
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(encode(nil, "x", Version{Timestamp{3, Writer{4, 1}}, "one"}))
	f.Add([]byte{})
	f.Add([]byte{200, 1, 'x'})
	f.Fuzz(func(t *testing.T, record []byte) {
		key, version, err := decode(record)
		if err != nil {
			if key != "" || version != (Version{}) {
				t.Errorf("decode returned %q, %v with the error %v", key, version, err)
			}
			return
		}
		again, same, err := decode(encode(nil, key, version))
		if err != nil || again != key || same != version {
			t.Errorf("decoded %q, %v; after encoding it again %q, %v, %v", key, version, again, same, err)
		}
	})
}

func TestTruncatedRecordIsRejected(t *testing.T) {
	whole := encode(nil, "x", Version{Timestamp{300, Writer{400, 500}}, ""})
	for n := range whole {
		if key, version, err := decode(whole[:n]); err == nil {
			t.Errorf("%d bytes of %d are decoded as %q, %v", n, len(whole), key, version)
		}
	}
}

// A testHost is a disk outside of a simulation. An error fails the test.
type testHost struct {
	t    *testing.T
	disk storage.Disk
}

func (h testHost) Disk() storage.Disk { return h.disk }
func (h testHost) Halt(err error)     { h.t.Fatal(err) }
