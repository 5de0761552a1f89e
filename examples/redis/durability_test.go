package billing

import (
	"cmp"
	"context"
	"errors"
	"os"
	"testing"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/sim/redis"
	"seedbed.example/simtest"
)

// With APPENDFSYNC=everysec, a crash loses a write, and this test fails.
func TestWrites(t *testing.T) {
	simtest.Run(t, 100, single(cmp.Or(os.Getenv("APPENDFSYNC"), "always")))
}

func single(fsync string) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		redis.Add(w, "redis", "appendonly yes", "appendfsync "+fsync)
		return scenarios.Setup{
			Workload: scenarios.Workload{Store: connect, Keys: 2, Functions: []history.Function{
				history.Read, history.Write, history.CAS,
			}},
			Without: []string{"baddisk"}, // Redis relies on fsync, and on reading what it has written
			Check:   scenarios.Linearizable(w, "kv"),
		}
	}
}

type store struct {
	*sim.Process
	client *goredis.Client
}

func connect(p *sim.Process) scenarios.Store {
	s := store{Process: p}
	p.Run(func() {
		// By default the client sends a command again if the answer was lost, and so it could take effect twice.
		s.client = goredis.NewClient(&goredis.Options{Addr: "redis:6379", MaxRetries: -1, ReadTimeout: 500 * time.Millisecond})
	})
	return s
}

const compareAndSet = `if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end
redis.call("SET", KEYS[1], ARGV[2])
return 1`

func (s store) Do(in history.Input) (out history.Output, err error) {
	s.Run(func() {
		ctx := context.Background()
		switch in.F {
		case history.Read:
			out.Value, err = s.client.Get(ctx, in.Key).Result()
			out.Found = err == nil
			if errors.Is(err, goredis.Nil) {
				err = nil
			}
		case history.Write:
			err = s.client.Set(ctx, in.Key, in.Value, 0).Err()
		case history.CAS:
			out.Applied, err = s.client.Eval(ctx, compareAndSet, []string{in.Key}, in.Old, in.Value).Bool()
		}
	})
	return out, err
}
