package primarybackup

import (
	"fmt"
	"testing"
	"time"

	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
)

// The primary fails while the view service is down. A view service that forgot
// the acknowledgement would keep the view forever.
func TestViewServiceRemembersAcknowledgement(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 3, Sync, nil)
	c.RunFor(200 * time.Millisecond)
	c.Crash(1)
	c.RunFor(25 * time.Millisecond)
	c.Crash(2)
	c.Restart(1)
	c.RunFor(time.Second)
	expect(t, "a backup became primary", c.replica(3).leads() && c.replica(3).View().Number == 2, true)
}

// The backups fail together or one after the other, and restart later.
func TestPrimaryContinuesWithoutBackups(t *testing.T) {
	for _, mode := range []Mode{Sync, SemiSync, Async} {
		for _, gap := range []time.Duration{0, 200 * time.Millisecond} {
			what := fmt.Sprintf("%v, %v apart", mode, gap)
			c := newCluster(sim.NewWorld(sim.Options{}), 3, mode, nil)
			c.RunFor(10 * time.Millisecond)
			c.Crash(3)
			c.RunFor(gap)
			c.Crash(4)
			c.RunFor(300 * time.Millisecond)
			expect(t, what+": answer", c.append(2, "a").Status, OK)
			c.Restart(3)
			c.Restart(4)
			c.RunFor(300 * time.Millisecond)
			expect(t, what+": backups", len(c.replica(2).View().Backups), 2)
			expect(t, what+": settled", c.replica(3).Settled() && c.replica(4).Settled(), true)
		}
	}
}

// The primary or the view service is paused. It must not count the backups as
// failed.
func TestPausedServerDoesNotRemoveBackups(t *testing.T) {
	for _, paused := range []sim.NodeID{1, 2} {
		for pause := 60; pause < 140; pause++ {
			c := newCluster(sim.NewWorld(sim.Options{}), 3, Sync, nil)
			c.RunFor(205 * time.Millisecond)
			c.Pause(paused)
			c.RunFor(time.Duration(pause) * time.Millisecond)
			c.Resume(paused)
			c.RunFor(5 * time.Millisecond)
			for _, id := range []sim.NodeID{3, 4} {
				if v := c.replica(id).View(); id != v.Primary && (len(v.Backups) == 0 || v.Backups[0] != id && v.Backups[len(v.Backups)-1] != id) {
					t.Errorf("node %v was paused for %d ms, and node %v is not in %v any more", paused, pause, id, v)
				}
			}
		}
	}
}

// The restarted replica may have a higher latency than the others.
func TestReplicaRejoinsUnderLoad(t *testing.T) {
	for _, mode := range []Mode{Sync, SemiSync, Async} {
		for _, latency := range []time.Duration{time.Millisecond, 5 * time.Millisecond, 30 * time.Millisecond} {
			c := newCluster(sim.NewWorld(sim.Options{}), 3, mode, nil)
			c.RunFor(10 * time.Millisecond)
			c.Crash(4)
			c.RunFor(300 * time.Millisecond)
			expect(t, mode.String()+": backups", c.replica(2).View().Backups, []sim.NodeID{3})
			far := network.Constant(latency)
			c.Impose(network.Condition{From: []int{2}, To: []int{4}, Latency: &far})
			c.Impose(network.Condition{From: []int{4}, To: []int{2}, Latency: &far})
			c.Restart(4)
			for k := range 8 {
				c.Go(fmt.Sprintf("client %d", k), func(p *sim.Process) {
					p.Sleep(time.Duration(k) * 130 * time.Microsecond)
					client := NewClient(p, c.replicas[:1])
					for {
						_, _ = client.Do(history.Input{F: history.Write, Key: "k", Value: "x"})
					}
				})
			}
			c.RunFor(2 * time.Second)
			expect(t, fmt.Sprintf("%v, latency %v: backups", mode, latency), c.replica(2).View().Backups, []sim.NodeID{3, 4})
		}
	}
}

// A backup that has answered the primary of a new view does not accept updates
// of the old one, also after a crash.
func TestEnteredViewIsDurable(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 3, SemiSync, nil)
	c.RunFor(10 * time.Millisecond)
	expect(t, "answer", c.append(2, "a").Status, OK)
	c.RunFor(50 * time.Millisecond)
	c.Partition(2)
	c.RunWhile(func() bool { return !c.replica(3).leads() }, c.Now()+time.Second)
	expect(t, "view of the backup", c.replica(4).View().Number, uint64(2))
	c.Crash(4)
	c.Heal()
	c.Impose(network.Condition{From: []int{1, 3}, To: []int{2, 4}, Cut: true})
	c.Restart(4)
	c.RunFor(5 * time.Millisecond)
	if reply := c.append(2, "b"); reply != nil {
		t.Errorf("the replaced primary answers: %v", reply)
	}
	expect(t, "violations", c.Violations(), nil)
}

// The primary reported that the replica has caught up before it failed.
func TestFailedReplicaDoesNotJoin(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 3, Sync, nil)
	c.RunFor(10 * time.Millisecond)
	c.Crash(4)
	c.RunFor(300 * time.Millisecond)
	s := c.Node(1).(*ViewService)
	s.caughtUp = []sim.NodeID{4}
	s.changeView()
	expect(t, "view", s.View().Number, uint64(2))
	c.Restart(4)
	c.RunFor(5 * time.Millisecond) // until its ping arrives
	s.caughtUp = []sim.NodeID{4}
	s.changeView()
	expect(t, "joined", s.View().Joined, []sim.NodeID{4})
}

func TestAsyncViewServiceSelectsLatestLog(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 3, Async, nil)
	c.RunFor(10 * time.Millisecond)
	c.Partition(3)
	expect(t, "answer", c.append(2, "a").Status, OK)
	c.RunFor(30 * time.Millisecond)
	c.Crash(2)
	c.Heal()
	c.RunFor(200 * time.Millisecond)
	expect(t, "the new primary serves", c.replica(4).leads(), true)
	_, values := c.replica(4).Applied()
	expect(t, "value", values["k"], "a")
}

func TestWaitingReadsAreLimited(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 3, SemiSync, nil)
	c.RunFor(10 * time.Millisecond)
	c.Partition(1)
	c.Partition(2)
	n := c.replica(2)
	for range 2 * maxReads {
		n.Receive(1, &Read{history.Input{F: history.Read, Key: "k"}})
	}
	expect(t, "waiting reads", len(n.reads), maxReads)
	c.Heal()
	c.RunFor(100 * time.Millisecond)
	expect(t, "waiting reads", len(n.reads), 0)
	c.Crash(2)
	c.RunFor(200 * time.Millisecond)
	expect(t, "the new primary serves", c.replica(3).leads(), true)
	expect(t, "gathered answers in memory", len(c.replica(3).parts), 0)
}
