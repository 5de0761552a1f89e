package compare

import (
	"fmt"
	"time"

	"seedbed.example/protocols/replication/primarybackup"
	"seedbed.example/sim"
)

// primaryBackupDesigns returns primary/backup replication in each mode, and one
// design that reads from any replica.
func primaryBackupDesigns() []Design {
	design := func(mode primarybackup.Mode, readsAny bool, summary string) Design {
		id := "primarybackup/" + mode.String()
		if readsAny {
			id += "/any"
		}
		return Design{
			ID: id, Summary: summary, Linearizable: mode.Lossless() && !readsAny,
			MajoritySuffices: mode != primarybackup.SemiSync, // the primary and one backup may be the minority, and keep others from taking over
			Deploy: func(w *sim.World, replicas int, roundTrip time.Duration) Deployment {
				return deployPrimaryBackup(w, replicas, roundTrip, mode, readsAny)
			},
		}
	}
	return []Design{
		design(primarybackup.Sync, false, "a write waits for all backups; a read waits until all backups confirm the primary"),
		design(primarybackup.SemiSync, false, "a write waits for one backup; a read waits until one backup confirms the primary"),
		design(primarybackup.Async, false, "a write waits for no backup; the primary reads locally"),
		design(primarybackup.Async, true, "a write waits for no backup; any replica reads locally"),
	}
}

func deployPrimaryBackup(w *sim.World, replicas int, roundTrip time.Duration, mode primarybackup.Mode, readsAny bool) Deployment {
	const viewService sim.NodeID = 1
	d := Deployment{Others: []sim.NodeID{viewService}, Replicas: firstNodes(replicas + 1)[1:]}
	options := primarybackup.Options{
		ViewService: viewService, Replicas: d.Replicas, Mode: mode, ReadsAny: readsAny, DeadAfter: max(100*time.Millisecond, 4*roundTrip),
	}
	w.AddNode("view service", func() sim.Node { return primarybackup.NewViewService(options) })
	for _, id := range d.Replicas {
		w.AddNode(fmt.Sprintf("replica %v", id-viewService), func() sim.Node { return primarybackup.New(options) })
	}
	d.Open = func(p *sim.Process, near sim.NodeID, deadline time.Duration) Store {
		client := primarybackup.NewClient(p, d.Replicas)
		client.Try, client.Deadline = max(client.Try, 2*roundTrip), deadline
		client.Prefer(near)
		return client
	}
	replica := func(id sim.NodeID) *primarybackup.Replica { return w.Node(id).(*primarybackup.Replica) }
	d.Leader = func() (primary sim.NodeID) {
		latest := uint64(0)
		for _, id := range d.Replicas {
			if view := replica(id).View(); view.Primary == id && view.Number > latest {
				primary, latest = id, view.Number
			}
		}
		return primary
	}
	d.Values = func(id sim.NodeID) map[string]string {
		_, values := replica(id).Applied()
		return values
	}
	return d
}
