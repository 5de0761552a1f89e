// Monitors probes a site at intervals for each monitor, until that is deleted. A sorted set in Redis is the schedule.
package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"net/http"
	"os"
	"time"

	"github.com/redis/go-redis/v9"

	"seedbed.example/integrations/background/internal/jsonapi"
	"seedbed.example/integrations/background/internal/partner"
	"seedbed.example/integrations/background/internal/poll"
	"seedbed.example/integrations/background/internal/redisenv"
)

var broken = os.Getenv("BUG") == "1"

const (
	lease    = 30 * time.Second
	interval = 5 * time.Minute
)

var (
	rdb  = redisenv.Client()
	keys = []string{"monitors", "schedule"}

	claim = redis.NewScript(`
		local id = redis.call('ZRANGEBYSCORE', KEYS[2], '-inf', ARGV[1], 'LIMIT', 0, 1)[1]
		if not id then return false end
		redis.call('ZADD', KEYS[2], ARGV[2], id)
		return redis.call('HGET', KEYS[1], id)`)
	write = redis.NewScript(`
		if ARGV[4] == 'existing' and redis.call('HEXISTS', KEYS[1], ARGV[1]) == 0 then return 0 end
		redis.call('HSET', KEYS[1], ARGV[1], ARGV[2])
		return redis.call('ZADD', KEYS[2], ARGV[3], ARGV[1])`)
	erase = redis.NewScript(`
		redis.call('ZREM', KEYS[2], ARGV[1])
		return redis.call('HDEL', KEYS[1], ARGV[1])`)
)

type monitor struct {
	ID       string `json:"id"`
	Page     string `json:"page"`
	Failures int    `json:"failures"`
}

func main() {
	jsonapi.Handle("POST /monitors", create)
	jsonapi.Handle("GET /monitors/{id}", read)
	jsonapi.Handle("DELETE /monitors/{id}", remove)
	go poll.Every("prober", 500*time.Millisecond, probe)
	jsonapi.Serve()
}

// save stores and schedules a monitor. With the mode "existing", it does nothing if the monitor has been deleted.
func save(ctx context.Context, m monitor, delay time.Duration, mode string) error {
	data, err := json.Marshal(m)
	if err != nil {
		return err
	}
	due := time.Now().Add(delay)
	return write.Run(ctx, rdb, keys, m.ID, data, due.UnixMilli(), mode).Err()
}

func create(ctx context.Context, _ string, m monitor) (any, error) {
	m.ID = rand.Text()
	return m, save(ctx, m, 0, "any")
}

func read(ctx context.Context, id string, _ struct{}) (any, error) {
	data, err := rdb.HGet(ctx, keys[0], id).Bytes()
	if errors.Is(err, redis.Nil) {
		return nil, jsonapi.ErrNotFound
	}
	return json.RawMessage(data), err
}

func remove(ctx context.Context, id string, _ struct{}) (any, error) {
	removed, err := erase.Run(ctx, rdb, keys, id).Int()
	if err == nil && removed == 0 {
		return nil, jsonapi.ErrNotFound
	}
	return struct{}{}, err
}

func probe(ctx context.Context) (bool, error) {
	now := time.Now()
	data, err := claim.Run(ctx, rdb, keys, now.UnixMilli(), now.Add(lease).UnixMilli()).Text()
	if errors.Is(err, redis.Nil) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	var m monitor
	if err := json.Unmarshal([]byte(data), &m); err != nil {
		return false, err
	}
	delay := interval
	if err := partner.Call(ctx, http.MethodGet, "http://site.example/"+m.Page, "", nil); err != nil {
		m.Failures++
		delay = poll.Backoff(m.Failures, 10*time.Second, interval)
	} else {
		m.Failures = 0
	}
	mode := "existing"
	if broken {
		// BUG: The result is saved unconditionally, which brings back a monitor that was deleted during its probe.
		mode = "any"
	}
	return true, save(ctx, m, delay, mode)
}
