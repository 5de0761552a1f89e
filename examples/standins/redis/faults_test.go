package redis

import (
	"context"
	"errors"
	"testing"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"example.com/standins/recipetest"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/sim/history"
	"seedbed.example/simtest"
)

const noRetries, defaultRetries = -1, 0

func TestLinearizable(t *testing.T) { simtest.Run(t, 100, world(noRetries)) }

func TestSameRun(t *testing.T) { simtest.SameRun(t, world(noRetries), 1) }

func TestCrashesLoseKeys(t *testing.T) {
	recipetest.Violated(t, 100, func(w *sim.World) scenarios.Setup {
		setup := world(noRetries)(w)
		setup.Reliable, setup.Faults = nil, "crash"
		return setup
	}, "^linearizability: ")
}

// By default go-redis sends a command again if the answer was lost, and so it can take effect twice.
func TestRetriesRepeatCommands(t *testing.T) {
	recipetest.Violated(t, 200, world(defaultRetries), "^linearizability: ")
}

func world(retries int) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		server := Add(w)
		connect := func(p *sim.Process) scenarios.Store {
			s := store{Process: p}
			p.Run(func() {
				s.client = goredis.NewClient(&goredis.Options{
					Addr: "redis:6379", MaxRetries: retries, ReadTimeout: 500 * time.Millisecond,
				})
			})
			return s
		}
		return scenarios.Setup{
			Reliable: []sim.NodeID{server},
			Workload: scenarios.Workload{Store: connect, Keys: 2, Functions: []history.Function{
				history.Read, history.Write, history.Append, history.CAS, history.Delete,
			}},
			Check: scenarios.Linearizable(w, "kv"),
		}
	}
}

type store struct {
	*sim.Process
	client *goredis.Client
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
			if out.Found = err == nil; errors.Is(err, goredis.Nil) {
				err = nil
			}
		case history.Write:
			err = s.client.Set(ctx, in.Key, in.Value, 0).Err()
		case history.Append:
			err = s.client.Append(ctx, in.Key, in.Value).Err()
		case history.CAS:
			out.Applied, err = s.client.Eval(ctx, compareAndSet, []string{in.Key}, in.Old, in.Value).Bool()
		case history.Delete:
			err = s.client.Del(ctx, in.Key).Err()
		}
	})
	s.Sometimes("a compare-and-set was applied", out.Applied)
	return out, err
}
