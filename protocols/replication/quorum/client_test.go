package quorum

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"seedbed.example/protocols/rpc"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// A client crashes during a write that only one replica has received. After the
// restart it finds nothing and uses the same number, but with another
// incarnation.
func TestRestartedClientIsAnotherWriter(t *testing.T) {
	c := newCluster(t, 3, nil)
	c.Delay(1, "Put", 300*time.Millisecond)
	c.Delay(1, "GetReply", 300*time.Millisecond, 2)
	var wrote []error
	incarnation := 0
	client := c.Go("client", func(p *sim.Process) {
		incarnation++
		at := c.Servers[incarnation-1 : incarnation] // replica 1, and then 2
		wrote = append(wrote, NewClient(p, at, nil).Write("x", fmt.Sprint("write ", incarnation)))
	})
	c.RunFor(20 * time.Millisecond)
	first := c.replica(1).data.versions["x"]
	c.Crash(client)
	c.Restart(client)
	c.RunFor(20 * time.Millisecond)
	second := c.replica(2).data.versions["x"]
	c.RunFor(time.Second)
	if first.String() != `"write 1" (timestamp 1.4)` || second.String() != `"write 2" (timestamp 1.4.2)` {
		t.Errorf("the client wrote %v and %v", first, second)
	}
	if len(wrote) != 1 || wrote[0] != nil || len(c.Violations()) > 0 {
		t.Errorf("writes returned %v; violations: %v", wrote, c.Violations())
	}
	for _, id := range c.Servers {
		if held := c.replica(id).data.versions["x"]; held != second {
			t.Errorf("replica %v has %v, want %v", id, held, second)
		}
	}
}

func TestClientDoesNotReuseNumberAfterTimeout(t *testing.T) {
	for _, mistake := range []string{"", "quorum.numberUsedAgain"} {
		rules := Correct()
		Mistakes().Plant(mistake, rules)
		c := newCluster(t, 3, func(o *Options) { o.Rules = rules })
		c.Delay(1, "Put", time.Second, 2, 3)
		c.Delay(1, "GetReply", time.Second, 2)
		c.ask(c.Servers[:2], rules, func(client *Client) { // first replica 1
			client.Try = client.Deadline
			if err := client.Write("x", "timed out"); !errors.Is(err, rpc.ErrUnknown) {
				t.Error("the first write:", err)
			}
			if err := client.Write("x", "next"); err != nil {
				t.Error("the second write, by replica 2:", err)
			}
		})
		if violated := len(c.Violations()) > 0; violated != (mistake != "") {
			t.Errorf("%q: %v", mistake, c.Violations())
		}
	}
}

func TestClientErrorSaysWhetherWriteMayHaveEffect(t *testing.T) {
	c := newCluster(t, 3, nil)
	write, read := history.Input{F: history.Write, Key: "x", Value: "one"}, history.Input{F: history.Read, Key: "x"}
	c.ask(c.Servers, nil, func(client *Client) {
		if out, err := client.Do(read); err != nil || out.Found {
			t.Errorf("read of a key that was never written: %v, %v", out, err)
		}
		if _, err := client.Do(write); err != nil {
			t.Error("a write:", err)
		}
		if out, err := client.Do(read); err != nil || out != (history.Output{Value: "one", Found: true}) {
			t.Errorf("a read: %v, %v", out, err)
		}
		for _, id := range c.Servers {
			c.Delay(id, "PutReply", time.Hour)
		}
		if _, err := client.Do(write); !errors.Is(err, rpc.ErrUnknown) {
			t.Error("write that no replica acknowledges:", err)
		}
		c.Crash(1)
		c.Crash(2)
		if _, err := client.Do(write); !errors.Is(err, ErrNotDone) {
			t.Error("write without a read quorum:", err)
		}
		if _, err := client.Do(read); !errors.Is(err, rpc.ErrUnknown) {
			t.Error("read without a read quorum:", err)
		}
	})
}

func TestPhasesAreRemovedAfterTimeout(t *testing.T) {
	c := newCluster(t, 3, func(o *Options) { o.PhaseTimeout = 200 * time.Millisecond })
	c.Crash(3)
	for range 5 {
		c.ask(c.Servers[:1], nil, func(client *Client) { _, _ = client.Read("x") })
	}
	c.Partition(1)
	c.ask(c.Servers[:1], nil, func(client *Client) { _, _ = client.Read("x") })
	if n := len(c.replica(1).phases); n != 6 {
		t.Errorf("%d phases in memory, want 6", n)
	}
	c.RunFor(200 * time.Millisecond)
	c.ask(c.Servers[:1], nil, func(client *Client) { _, _ = client.Read("x") })
	if n := len(c.replica(1).phases); n != 1 {
		t.Errorf("%d phases in memory, want 1", n)
	}
}
