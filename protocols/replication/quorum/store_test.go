package quorum

import (
	"fmt"
	"testing"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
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
			s, err := openStore(p.Disk())
			for i := range 50 {
				key := fmt.Sprint("key", i%4)
				want[key] = Version{Timestamp{uint64(i + 1), Writer{sim.NodeID(i), 3}}, fmt.Sprint("value", i)}
				for _, step := range []func() error{
					func() error { return err },
					func() error { return s.set(key, want[key]) },
					func() error { return s.log.Sync() },
					func() error { return s.compact(spare) },
				} {
					if err := step(); err != nil {
						t.Fatal(err)
					}
				}
				if outdated, limit := s.records-len(s.versions), max(spare, len(s.versions)); outdated > limit {
					t.Errorf("%d outdated records, want at most %d", outdated, limit)
				}
			}
		})
		w.Crash(id)
		found, err := openStore(w.Disk(id))
		if err != nil || fmt.Sprint(found.versions) != fmt.Sprint(want) {
			t.Errorf("spare %d: found %v, %v, want %v", spare, found.versions, err, want)
		}
		if limit := len(want) + max(spare, len(want)); found.records > limit {
			t.Errorf("spare %d: %d records, want at most %d", spare, found.records, limit)
		}
	}
}

// A replica with many keys doesn't write all of them again after every few changes.
func TestLogDoublesBeforeCompaction(t *testing.T) {
	const keys, rounds = 1000, 10
	w := sim.NewWorld(sim.Options{})
	replaced := 0
	onDisk(t, w, func(p *sim.Process) {
		s, err := openStore(p.Disk())
		for i := uint64(1); i <= keys*rounds && err == nil; i++ {
			err = s.set(fmt.Sprint(i%keys), Version{Timestamp{i, Writer{1, 1}}, "value"})
			before := s.records
			if err == nil {
				err = s.compact(10)
			}
			if s.records < before {
				replaced++
			}
		}
		if err != nil {
			t.Error(err)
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
		incarnation, err := nextIncarnation(p.Disk())
		if err != nil {
			t.Error(err)
		}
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
