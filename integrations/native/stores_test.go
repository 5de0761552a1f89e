package native

import (
	"strings"
	"testing"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/redis"
	"seedbed.example/simtest"
)

// kv sets CGOEnabled, since the scripts of CI turn cgo off for the tests themselves.
func kv(args ...string) sim.Command {
	return sim.Command{Package: "./cmd/kv", Args: args, CGOEnabled: "1"}
}

func sqlite(synchronous string) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		w.Program("kv", kv("-sync="+synchronous))
		return linearizable(w)
	}
}

func redisWith(settings ...string) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		redis.Add(w, "kv", settings...)
		return linearizable(w)
	}
}

const durable = "appendonly yes\nappendfsync always"

var durableStores = map[string]simtest.World{
	"SQLite":       sqlite("FULL"),
	"Redis":        redisWith(durable),
	"RedisForks":   redisWith(durable, "auto-aof-rewrite-min-size 200", "auto-aof-rewrite-percentage 10", "save 1 1"),
	"RedisThreads": redisWith(durable, "io-threads 4", "io-threads-do-reads yes"),
}

func TestDurableStoresHold(t *testing.T) {
	for name, world := range durableStores {
		t.Run(name, func(t *testing.T) {
			simtest.SameRun(t, world, 1)
			simtest.Run(t, 100, world)
		})
	}
}

func TestStoresWithoutFsyncLoseWrites(t *testing.T) {
	for name, world := range map[string]simtest.World{
		"SQLite": sqlite("OFF"),
		"Redis":  redisWith("appendonly yes", "appendfsync everysec"),
	} {
		if !violatesLinearizability(t, scenarios.New(name, world)) {
			t.Errorf("%s has lost no write", name)
		}
	}
}

func violatesLinearizability(t *testing.T, s *scenarios.Scenario) bool {
	for seed := range uint64(50) {
		r, err := s.Run(t.Context(), scenarios.Config{Seed: seed})
		if err != nil {
			t.Fatal(err)
		}
		if len(r.Violations) > 0 && strings.HasPrefix(r.Violations[0].Checker, "linearizability") {
			return true
		}
	}
	return false
}
