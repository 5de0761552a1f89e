package primarybackup

import (
	"testing"
	"time"

	"seedbed.example/network"
	"seedbed.example/sim"
)

// The view service still gets the pings of the backup. If the backup stayed in
// the view, the primary would wait for it forever.
func TestBackupThatPrimaryCannotReachIsRemoved(t *testing.T) {
	c := newCluster(sim.NewWorld(sim.Options{}), 2, Sync, nil)
	c.RunFor(10 * time.Millisecond)
	c.Impose(network.Condition{From: []int{3}, To: []int{2}, Cut: true})
	c.RunFor(300 * time.Millisecond)
	expect(t, "view", c.replica(2).View().String(), "view 2: primary 2, no backup")
	expect(t, "answer", c.append(2, "one").Status, OK)
	c.Heal()
	c.RunFor(100 * time.Millisecond)
	expect(t, "backups after the partition", c.replica(2).View().Backups, []sim.NodeID{3})
}
