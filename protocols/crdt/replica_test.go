package crdt

import (
	"maps"
	"testing"
	"time"

	"seedbed.example/internal/dev/protocoltest"
	"seedbed.example/sim"
)

// Both replicas add and remove, and restart. In the end each has every addition and removal, most of
// them in its archive.
func TestArchiveLosesNothing(t *testing.T) {
	w := sim.NewWorld(sim.Options{Disk: protocoltest.LoseUnsynced})
	defer w.Close()
	replicas := []sim.NodeID{1, 2}
	for i := range replicas {
		id := w.AddNode("replica", func() sim.Node { return New(Options{Replicas: replicas}) })
		down := time.Duration(i+3) * time.Second
		w.CrashAt(down, id)
		w.At(down+300*time.Millisecond, func() { w.Restart(id) })
	}
	want := ORSet{make(map[Tag]string), make(map[string]bool)}
	for _, id := range replicas {
		w.Go("client", func(p *sim.Process) {
			c := NewClient(p, id, 50*time.Millisecond)
			for i := range 500 {
				p.Sleep(10 * time.Millisecond)
				if i%5 != 0 {
					want.Added[c.Update(Update{Object: "tags", Value: "red"}).Tag] = "red"
					continue
				}
				for _, tag := range c.Update(Update{Object: "tags", Amount: -1, Value: "red"}).Replaced {
					want.Removed[string(tag)] = true
				}
			}
		})
	}
	w.RunFor(10 * time.Second)
	for _, id := range replicas {
		r := w.Node(id).(*Replica)
		if got := r.Document().Tags; !maps.Equal(got.Added, want.Added) || !maps.Equal(got.Removed, want.Removed) {
			t.Errorf("replica %v has %d additions and %d removals, want %d and %d",
				id, len(got.Added), len(got.Removed), len(want.Added), len(want.Removed))
		}
		left := r.state.Document.Tags
		if len(left.Removed) >= archivedAtOnce || len(left.Tags(r.rules)) != len(want.Tags(r.rules)) {
			t.Errorf("replica %v has %d removals outside of its archive, and the tags %v",
				id, len(left.Removed), left.Tags(r.rules))
		}
	}
}

// A replica crashes after it has stored an update, and before the client knows. The client
// repeats the request.
func TestRepeatedRequestCountsOnce(t *testing.T) {
	w := sim.NewWorld(sim.Options{Disk: protocoltest.LoseUnsynced})
	defer w.Close()
	replica := w.AddNode("replica", func() sim.Node { return New(Options{Replicas: []sim.NodeID{1}}) })
	w.AtPoint(replica, 1, updateStored, func(now time.Duration) {
		w.CrashAt(now, replica)
		w.At(now+10*time.Millisecond, func() { w.Restart(replica) })
	})
	client := w.Go("client", func(p *sim.Process) {
		c := NewClient(p, replica, 50*time.Millisecond)
		c.Update(Update{Object: "views", Amount: 3})
		c.Update(Update{Object: "views", Amount: 4})
	})
	w.RunFor(time.Second)
	if got := w.Node(replica).(*Replica).Document().Views.Value(); got != 7 || !w.Finished(client) {
		t.Errorf("views %d, client finished: %v; want 7, true", got, w.Finished(client))
	}
}
