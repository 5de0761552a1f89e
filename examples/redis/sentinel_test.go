package billing

import (
	"context"
	"fmt"
	"strings"

	goredis "github.com/redis/go-redis/v9"

	"seedbed.example/sim"
	"seedbed.example/sim/redis"
)

// sentinels are the addresses at which clients ask for the primary, whose name there is "main".
const sentinels = "sentinel1:26379,sentinel2:26379,sentinel3:26379"

// addRedis adds a primary, two replicas, and three Sentinels that fail over after a second.
func addRedis(w *sim.World) {
	const durable = "appendonly yes\nappendfsync always\nrepl-diskless-sync-delay 0"
	redis.Add(w, "redis1", durable)
	redis.Add(w, "redis2", durable, "replicaof redis1 6379")
	redis.Add(w, "redis3", durable, "replicaof redis1 6379")
	for _, name := range []string{"sentinel1", "sentinel2", "sentinel3"} {
		redis.AddSentinel(w, name,
			"sentinel monitor main redis1 6379 2",
			"sentinel known-replica main redis2 6379", // or it would learn of them only after ten seconds
			"sentinel known-replica main redis3 6379",
			"sentinel down-after-milliseconds main 1000",
			"sentinel failover-timeout main 3000")
	}
}

// replicasAreKnown waits until each Sentinel knows both replicas, and the other Sentinels. Before that none can fail over.
func replicasAreKnown(p *sim.Process) (err error) {
	p.Run(func() {
		for address := range strings.SplitSeq(sentinels, ",") {
			sentinel := goredis.NewSentinelClient(&goredis.Options{Addr: address})
			state := sentinel.Master(context.Background(), "main").Val()
			sentinel.Close()
			if state["num-slaves"] != "2" || state["num-other-sentinels"] != "2" {
				err = fmt.Errorf("%s knows only this: %v", address, state)
			}
		}
	})
	return err
}

// failOver does what an operator does before the primary gets an update.
func failOver(p *sim.Process) {
	p.Run(func() {
		sentinel := goredis.NewSentinelClient(&goredis.Options{Addr: "sentinel1:26379"})
		defer sentinel.Close()
		sentinel.Failover(context.Background(), "main") // if it refuses, the run has no failover
	})
}
