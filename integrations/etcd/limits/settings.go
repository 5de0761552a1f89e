package limits

import (
	"time"

	"go.etcd.io/etcd/server/v3/embed"

	"seedbed.example/sim"
)

// Settings are what a run has drawn for all its servers. [Cluster.Configure] must apply the exported ones.
type Settings struct {
	CompactionBatchLimit int
	ProgressInterval     time.Duration // of watches

	snapshotCount, catchUpEntries uint64
	keptFiles                     uint
	heartbeat, election           uint // in milliseconds
	preVote                       bool
	batchInterval                 time.Duration
	batchLimit                    int
	freelist                      string
	retention                     string // of the periodic compaction
}

// drawSettings has etcd's default as the first value of each setting.
func drawSettings(w *sim.World) Settings {
	const ms, s = time.Millisecond, time.Second
	heartbeat := sim.Choose[uint](w, "heartbeat-interval", 100, 100, 50)
	return Settings{
		CompactionBatchLimit: sim.Choose(w, "compaction-batch-limit", 1000, 1, 4),
		ProgressInterval:     sim.Choose(w, "watch-progress-notify-interval", 10*time.Minute, 100*ms),

		snapshotCount:  sim.Choose[uint64](w, "snapshot-count", 10_000, 1000, 100, 20, 5, 1),
		catchUpEntries: sim.Choose[uint64](w, "snapshot-catchup-entries", 5000, 1, 5),
		keptFiles:      sim.Choose[uint](w, "max-snapshots and max-wals", 5, 1),
		heartbeat:      heartbeat,
		election:       heartbeat * sim.Choose[uint](w, "heartbeats in the election-timeout", 10, 5),
		preVote:        sim.Choose(w, "pre-vote", true, false),
		batchInterval:  sim.Choose(w, "backend-batch-interval", 100*ms, 10*ms, s, 10*s, time.Minute),
		batchLimit:     sim.Choose(w, "backend-batch-limit", 10_000, 1000, 100, 10, 1),
		freelist:       sim.Choose(w, "backend-bbolt-freelist-type", "map", "array"),
		retention:      sim.Choose(w, "auto-compaction-retention", "0", "0", "1s"),
	}
}

func (s Settings) apply(c *embed.Config) {
	c.SnapshotCount, c.SnapshotCatchUpEntries = s.snapshotCount, s.catchUpEntries
	c.MaxSnapFiles, c.MaxWalFiles = s.keptFiles, s.keptFiles
	c.TickMs, c.ElectionMs, c.PreVote = s.heartbeat, s.election, s.preVote
	c.BackendBatchInterval, c.BackendBatchLimit, c.BackendFreelistType = s.batchInterval, s.batchLimit, s.freelist
	c.AutoCompactionMode, c.AutoCompactionRetention = embed.CompactorModePeriodic, s.retention
}
