package runner

import (
	"context"
	"time"

	"seedbed.example/internal/core/engine"
	"seedbed.example/network"
	"seedbed.example/sim"
	"seedbed.example/sim/choice"
	"seedbed.example/storage"
)

// healthyLatency and healthyDisk are those of a data center without faults.
var (
	healthyLatency = network.Exponential(200*time.Microsecond, 500*time.Microsecond)
	healthyDisk    = storage.Conditions{
		SyncLatency: storage.Latency{Min: 100 * time.Microsecond, Extra: 400 * time.Microsecond},
		Lose:        choice.Always,
	}
)

// NewWorld returns an empty world with the latencies of a healthy data center, as
// every run has it. Its disks have the conditions of options.Disk, unless that is the zero value.
func NewWorld(options sim.Options) *sim.World {
	if options.Disk == (storage.Conditions{}) {
		options.Disk = healthyDisk
	}
	w := sim.NewWorld(options)
	w.Network().SetLatency(healthyLatency)
	return w
}

// newWorld returns the world for a run.
func (c *Config) newWorld(ctx context.Context, source choice.Source) *engine.World {
	w := (*engine.World)(NewWorld(sim.Options{
		Choices: source, Record: c.Record, Calls: c.Calls, Cover: c.Cover, Guard: c.Guard, EventLimit: c.EventLimit, Context: ctx,
	}))
	if c.Monitor != nil {
		w.UseMonitor(c.Monitor)
	}
	return w
}
