package primarybackup

import (
	"testing"
	"time"

	"seedbed.example/sim"
)

// A replaced primary has an update in its log that a client waits for. It
// truncates the update and becomes primary again. If it still counted the client
// as waiting, it would not append the retried update.
func TestReplacedPrimaryForgetsWaitingClients(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 2, Sync, nil)
	c.RunFor(10 * time.Millisecond)
	c.Partition(2)
	if reply := c.append(2, "a"); reply != nil {
		t.Fatalf("a primary without its backup answers: %v", reply)
	}
	c.RunFor(200 * time.Millisecond)
	c.Heal()
	c.RunFor(200 * time.Millisecond)
	expect(t, "backups of the new primary", c.replica(3).View().Backups, []sim.NodeID{2})
	c.Crash(3)
	c.RunFor(200 * time.Millisecond)
	expect(t, "the first primary serves again", c.replica(2).leads(), true)
	reply := c.retry(2, "a")
	if reply == nil {
		t.Fatal("no answer to the retried update")
	}
	expect(t, "status", reply.Status, OK)
	_, values := c.replica(2).Applied()
	expect(t, "value", values["k"], "a")
}
