package dynamo

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
)

// wants fails the test unless a client has got these values.
func wants(t *testing.T, what string, got []string, err error, want ...string) {
	t.Helper()
	if err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("%s: got %q, %v, want %q", what, got, err, want)
	}
}

// The second copy of a write must not bring back a value that was deleted since, even if the
// coordinator has restarted.
func TestRepeatedWriteHasNoEffect(t *testing.T) {
	c := newCluster(t, 3, Options{})
	put := &Put{Number: 1, Key: "x", Value: "apples"}
	var client sim.NodeID
	c.Go("bob", func(p *sim.Process) {
		client = p.ID()
		c.options.Invariants.onWrites(client, "x")
		for range 2 {
			p.Send(1, put)
			p.Sleep(500 * time.Millisecond)
		}
	})
	c.RunFor(100 * time.Millisecond)
	got, err := c.get("ann", 1, "x")
	wants(t, "before the deletion", got, err, "apples")
	got, err = c.delete("ann", 1, "x")
	wants(t, "the deletion", got, err)
	c.Crash(1)
	c.Restart(1)
	c.RunFor(time.Second)
	if last := c.node(1).data.requests[client]; last != 1 {
		t.Errorf("the last write of node %v is %d, want 1", client, last)
	}
	got, err = c.get("ann", 1, "x")
	wants(t, "after the second copy", got, err)
}

// Operations are numbered from 1 after each start. An answer to an earlier one must not
// count.
func TestAnswerToEarlierStartDoesNotCount(t *testing.T) {
	c := newCluster(t, 3, Options{})
	c.RunFor(0)
	c.Crash(1)
	c.Restart(1)
	c.RunFor(0)
	n := c.node(1)
	n.get(3, &Get{"x"})
	for _, start := range []uint64{1, 2} {
		n.Receive(2, &Fetched{OperationID{start, 1}, Object{}})
		if done := n.operations[1].done; done != (start == 2) {
			t.Errorf("after an answer to operation 1 of start %d: done is %v", start, done)
		}
	}
}

// A write that was acknowledged by hints is found as long as one node that has it can be reached.
func TestFallbacksAnswerReads(t *testing.T) {
	c := newCluster(t, 5, Options{})
	c.Crash(2)
	c.Crash(3)
	got, err := c.put("ann", 1, "x", "apples")
	wants(t, "a write with one home node", got, err, "apples")
	c.Crash(1)
	c.Restart(2)
	got, err = c.get("bob", 2, "x")
	wants(t, "a read without any node that had it", got, err, "apples")
}

func TestStrictQuorumsNeedHomeNodes(t *testing.T) {
	c := newCluster(t, 5, Options{Strict: true})
	c.Crash(2)
	c.Crash(3)
	if _, err := c.put("ann", 1, "x", "apples"); !errors.Is(err, rpc.ErrUnknown) {
		t.Errorf("a write with one home node: %v", err)
	}
	if _, err := c.get("ann", 1, "x"); !errors.Is(err, rpc.ErrUnknown) {
		t.Errorf("a read with one home node: %v", err)
	}
}

func TestReadRepairsHomeNodes(t *testing.T) {
	c := newCluster(t, 3, Options{})
	c.Partition(3)
	_, err := c.put("ann", 1, "x", "apples")
	wants(t, "the write", nil, err)
	c.Heal()
	got, err := c.get("ann", 3, "x")
	wants(t, "the read", got, err, "apples")
	c.RunFor(10 * time.Millisecond)
	wants(t, "node 3", c.node(3).Values("x"), nil, "apples")
}

// Operations that have ended don't stay in memory.
func TestOperationsAreRemoved(t *testing.T) {
	c := newCluster(t, 3, Options{Timeout: 200 * time.Millisecond})
	c.Crash(3)
	for range 5 {
		if _, err := c.get("ann", 1, "x"); err != nil {
			t.Error(err)
		}
	}
	if n := len(c.node(1).operations); n != 5 {
		t.Errorf("%d operations in memory, want 5", n)
	}
	c.RunFor(200 * time.Millisecond)
	if n := len(c.node(1).operations); n != 0 {
		t.Errorf("%d operations in memory, want 0", n)
	}
}

// A client reads from the other side of a partition, where its first write is missing. Its
// second write still replaces the first.
func TestClientRemembersAllAnswers(t *testing.T) {
	c := newCluster(t, 5, Options{})
	c.Partition(1, 4, 5)
	got, err := c.put("ann", 1, "x", "apples")
	wants(t, "the first write", got, err, "apples")
	got, err = c.get("ann", 2, "x")
	wants(t, "a read on the other side", got, err)
	got, err = c.put("ann", 1, "x", "bread")
	wants(t, "the second write", got, err, "bread")
}

// A node that was cut off gives up a deleted value when it has heard from the others, even if
// they have forgotten the key.
func TestExchangeRemovesDeletedValue(t *testing.T) {
	c := newCluster(t, 3, Options{Exchange: 10 * time.Millisecond})
	_, err := c.put("ann", 1, "x", "apples")
	wants(t, "the write", nil, err)
	c.RunFor(5 * time.Millisecond)
	c.Partition(3)
	got, err := c.delete("ann", 1, "x")
	wants(t, "the deletion", got, err)
	c.RunFor(100 * time.Millisecond)
	wants(t, "node 3, before", c.node(3).Values("x"), nil, "apples")
	if n := len(c.node(1).data.entries); n != 0 {
		t.Errorf("node 1 has %d objects, want 0", n)
	}
	c.Heal()
	c.RunFor(100 * time.Millisecond)
	wants(t, "node 3, after", c.node(3).Values("x"), nil)
}

// One half of the offered keys is new to the receiver. If it searched a whole list for each key
// that it has, it would take more than a minute.
func TestOfferOfManyKeys(t *testing.T) {
	const keys = 100_000
	c := newCluster(t, 2, Options{})
	c.RunFor(0)
	for i := range 2 * keys {
		at, dot := place{key: fmt.Sprintf("%06d", i)}, Dot{2, uint64(i + 1)}
		o := Object{Context{Clock{dot}, 1}, []Version{{Dot: dot, Time: 1, Value: "value"}}}
		c.node(2).data.set(at, o, 0, 0)
		if i < keys {
			c.node(1).data.set(at, o, 0, 0)
		}
	}
	offer := c.node(2).offerTo(1)
	began := time.Now()
	c.node(1).offer(2, offer)
	_ = offer.String() // as in a trace
	if took := time.Since(began); took > 10*time.Second {
		t.Errorf("an offer of %d keys took %v", len(offer.Objects), took)
	}
}

// A fallback gets a newer object while it hands over an older one.
func TestHandoffKeepsNewerHint(t *testing.T) {
	c := newCluster(t, 5, Options{})
	c.Crash(2)
	_, err := c.put("ann", 1, "x", "apples")
	wants(t, "the first write", nil, err)
	c.RunFor(50 * time.Millisecond)
	n := c.node(4)
	old := n.data.get(place{2, "x"}).Context.Clock
	_, err = c.put("ann", 1, "x", "bread")
	wants(t, "the second write", nil, err)
	c.RunFor(50 * time.Millisecond)
	n.handoffDone(2, &HandoffDone{"x", old})
	wants(t, "node 4", n.Values("x"), nil, "bread")
	n.handoffDone(2, &HandoffDone{"x", n.data.get(place{2, "x"}).Context.Clock})
	wants(t, "node 4, when it has handed over that one", n.Values("x"), nil)
}

// The last writer wins also if the clock of its coordinator is behind, and the coordinator has
// not heard of the write that the client has seen.
func TestTimestampIsGreaterThanAllSeen(t *testing.T) {
	c := newCluster(t, 3, Options{LastWriterWins: true})
	c.RunFor(0)
	const seen = 1 << 60
	c.options.Invariants.onWrites(3, "x")
	c.node(1).put(3, &Put{Number: 1, Key: "x", Value: "apples", Context: Context{Time: seen}})
	if time := c.node(1).object("x").Versions[0].Time; time <= seen {
		t.Errorf("timestamp %d, want more than %d", time, uint64(seen))
	}
}
