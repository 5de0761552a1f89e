// Package redis adds a stand-in for Redis to a world: miniredis.
package redis

import (
	"github.com/alicebob/miniredis/v2"

	"seedbed.example/sim"
)

// Add adds a server at redis:6379. List it in Setup.Reliable.
func Add(w *sim.World) sim.NodeID {
	return w.Machine("redis", func() {
		server := miniredis.NewMiniRedis()
		server.ClockTTL(true) // otherwise no key ever expires
		if err := server.StartAddr(":6379"); err != nil {
			panic(err)
		}
		select {}
	})
}
