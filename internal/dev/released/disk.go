package released

import (
	"time"

	"seedbed.example/sim"
	"seedbed.example/storage"
)

// ChooseDisk gives half of the runs disks whose syncs are as slow as those of a hard disk. Then crashes and reads often
// come while a write is not yet durable. Call it before the world has servers.
func ChooseDisk(w *sim.World) (slow bool) {
	if slow = sim.Choose(w, "slow syncs", false, true); slow {
		disk := w.BaseDisk()
		disk.SyncLatency = storage.Latency{Min: 10 * time.Millisecond, Extra: 40 * time.Millisecond}
		w.SetBaseDisk(disk)
	}
	return slow
}
