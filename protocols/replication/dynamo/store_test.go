package dynamo

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
	"seedbed.example/storage"
)

// A node that crashes keeps all that it has stored, whether the log was compacted or not.
func TestStoreSurvivesCrash(t *testing.T) {
	for _, spare := range []int{0, 3, 1000} {
		w := sim.NewWorld(sim.Options{Disk: protocoltest.LoseUnsynced})
		var want *store
		id := w.Go("node", func(p *sim.Process) {
			s := openStore(p, 2)
			for i := uint64(1); i <= 30; i++ {
				at := place{sim.NodeID(i % 2), []string{"x", "y", "z"}[i%3]}
				clock := Clock{{1, 7}, {2, i}}
				o := Object{Context{clock, 100 + i}, []Version{{Dot{1, 7}, 3, "old", false}, {Dot{2, i}, 100 + i, "", true}}}
				s.known.Clock = s.known.Clock.join(Clock{{2, i}})
				s.put(at, o, sim.NodeID(5+i%2), i)
				s.compact(spare)
			}
			want = s
		})
		w.RunFor(sim.MaxTime)
		w.Crash(id)
		found := openStore(testHost{t, w.Disk(id)}, 2)
		if diff := cmp.Diff(want.entries, found.entries, cmp.AllowUnexported(entry{}, place{})); diff != "" {
			t.Errorf("spare %d: objects (-before +after):\n%s", spare, diff)
		}
		if diff := cmp.Diff(want.known, found.known); diff != "" {
			t.Errorf("spare %d: known (-before +after):\n%s", spare, diff)
		}
		if found.starts != 2 || found.requests[5] != 30 || found.requests[6] != 29 {
			t.Errorf("spare %d: %d starts, last requests %v", spare, found.starts, found.requests)
		}
		if limit := max(6+1+spare, 2*(6+1)) + 1; found.log.Len() > limit {
			t.Errorf("spare %d: %d records, want at most %d", spare, found.log.Len(), limit)
		}
	}
}

// A node with many keys doesn't write all of them again after every few changes.
func TestLogDoublesBeforeCompaction(t *testing.T) {
	const keys, rounds = 1000, 10
	w := sim.NewWorld(sim.Options{})
	replaced := 0
	w.Go("node", func(p *sim.Process) {
		s := openStore(p, 1)
		for i := uint64(1); i <= keys*rounds; i++ {
			s.put(place{key: fmt.Sprint(i % keys)}, Object{Context: Context{Clock{{1, i}}, i}}, 0, 0)
			before := s.log.Len()
			s.compact(10)
			if s.log.Len() < before {
				replaced++
			}
		}
	})
	w.RunFor(sim.MaxTime)
	if replaced < rounds/2 || replaced > rounds {
		t.Errorf("the log was replaced %d times in %d rounds, want about once in each", replaced, rounds)
	}
}

func FuzzLoad(f *testing.F) {
	f.Add([]byte{})
	f.Add([]byte{stateRecord, 1, 2, 1, 1, 9, 5, 3})
	f.Add([]byte{objectRecord, 5, 3, 0, 1, 'x', 2, 1, 1, 9, 1, 9, 2, 0, 1, 'a'})
	f.Fuzz(func(t *testing.T, record []byte) {
		s := &store{requests: make(map[sim.NodeID]uint64)}
		if err := s.load(slices.Clone(record), 1); err != nil && len(s.entries) > 0 {
			t.Errorf("load returned %v, and has stored %v", err, s.entries)
		}
	})
}

// A testHost is a disk outside of a simulation. An error fails the test.
type testHost struct {
	t    *testing.T
	disk storage.Disk
}

func (h testHost) Disk() storage.Disk { return h.disk }
func (h testHost) Halt(err error)     { h.t.Fatal(err) }
