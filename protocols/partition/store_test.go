package partition

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"seedbed.example/sim"
	"seedbed.example/storage"
)

// A server that restarts has the records and the state of before, also if its log was replaced.
func TestStoreIsReadAgain(t *testing.T) {
	for _, spare := range []int{1000, 1} {
		w := sim.NewWorld(sim.Options{})
		testStore(t, w.Disk(w.Go("server", func(*sim.Process) {})), spare)
		w.Close()
	}
}

func testStore(t *testing.T, disk storage.Disk, spare int) {
	position := Ranges{}.Position
	first := state{owned: Shards{{"", 2}}, known: &Map{1, Shards{{"", 2}}}, change: 1}
	open := func() *store { return openStore(testHost{t, disk}, first, position) }
	s := open()
	for i := range 20 {
		key := fmt.Sprint("key", i%6)
		s.put(&Record{Key: key, Value: fmt.Sprint(i), Found: i%5 > 0, Change: s.change + 1, Requests: []Executed{{7, uint64(i), true}, {8, 1, false}}, position: key})
		s.sync(spare)
	}
	s.drop(Span{"key1", "key3"})
	s.owned, s.known, s.done = Shards{{"", 0}, {"key3", 2}}, &Map{4, Shards{{"", 3}, {"key3", 2}}}, 4
	s.handed = &Move{5, Span{"key3", ""}, 2, 3}
	s.keepState()
	s.sync(spare)
	if len(s.records) != 4 {
		t.Errorf("%d records, want 4", len(s.records))
	}
	if replaced := s.log.Len() < 20; replaced != (spare == 1) {
		t.Errorf("%d entries in the log with %d spare ones", s.log.Len(), spare)
	}
	again := open()
	if diff := cmp.Diff(s, again, cmp.AllowUnexported(store{}, state{}, Record{}), cmpopts.IgnoreFields(store{}, "log", "entry")); diff != "" {
		t.Errorf("with %d spare entries (-before +after):\n%s", spare, diff)
	}
}

// A testHost is a disk outside of a simulation. An error fails the test.
type testHost struct {
	t    *testing.T
	disk storage.Disk
}

func (h testHost) Disk() storage.Disk { return h.disk }
func (h testHost) Halt(err error)     { h.t.Fatal(err) }
