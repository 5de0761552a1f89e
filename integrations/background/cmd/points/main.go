// Points credits loyalty points once for each purchase. Its replicas consume a Redis stream as a group.
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"os"
	"time"

	"github.com/redis/go-redis/v9"

	"seedbed.example/integrations/background/internal/jsonapi"
	"seedbed.example/integrations/background/internal/poll"
	"seedbed.example/integrations/background/internal/redisenv"
)

var broken = os.Getenv("BUG") == "1"

const (
	stream = "purchases"
	group  = "points"
	ledger = "ledger"
)

var (
	rdb      = redisenv.Client()
	consumer = rand.Text()

	publish = redis.NewScript(`
		if redis.call('SADD', KEYS[1], ARGV[1]) == 1 then redis.call('XADD', KEYS[2], '*', 'ref', ARGV[1]) end
		return 0`)
	creditOnce = redis.NewScript(`
		if redis.call('XACK', KEYS[1], ARGV[1], ARGV[2]) == 1 then redis.call('RPUSH', KEYS[2], ARGV[3]) end
		return 0`)
)

type purchase struct {
	Ref string `json:"ref"`
}

func main() {
	jsonapi.Handle("POST /purchases", create)
	jsonapi.Handle("GET /credits", list)
	go poll.Every("consumer", 250*time.Millisecond, consume)
	go poll.Every("reclaimer", 2*time.Second, reclaim)
	jsonapi.Serve()
}

func create(ctx context.Context, _ string, p purchase) (any, error) {
	return p, publish.Run(ctx, rdb, []string{"seen", stream}, p.Ref).Err()
}

func list(ctx context.Context, _ string, _ struct{}) (any, error) {
	refs, err := rdb.LRange(ctx, ledger, 0, -1).Result()
	credits := []purchase{}
	for _, ref := range refs {
		credits = append(credits, purchase{ref})
	}
	return credits, err
}

func consume(ctx context.Context) (bool, error) {
	args := &redis.XReadGroupArgs{Group: group, Consumer: consumer, Streams: []string{stream, ">"}, Count: 10, Block: -1}
	streams, err := rdb.XReadGroup(ctx, args).Result()
	switch {
	case errors.Is(err, redis.Nil):
		return false, nil
	case redis.HasErrorPrefix(err, "NOGROUP"):
		return true, rdb.XGroupCreateMkStream(ctx, stream, group, "0").Err()
	case err != nil:
		return false, err
	}
	return true, creditAll(ctx, streams[0].Messages)
}

// reclaim takes over the messages that a consumer has read but not acknowledged.
func reclaim(ctx context.Context) (bool, error) {
	args := &redis.XAutoClaimArgs{Stream: stream, Group: group, Consumer: consumer, MinIdle: 90 * time.Second, Start: "0", Count: 100}
	messages, _, err := rdb.XAutoClaim(ctx, args).Result()
	if err != nil {
		return false, err
	}
	return len(messages) > 0, creditAll(ctx, messages)
}

func creditAll(ctx context.Context, messages []redis.XMessage) error {
	for _, m := range messages {
		if err := credit(ctx, m); err != nil {
			return err
		}
	}
	return nil
}

func credit(ctx context.Context, m redis.XMessage) error {
	if !broken {
		return creditOnce.Run(ctx, rdb, []string{stream, ledger}, group, m.ID, m.Values["ref"]).Err()
	}
	// BUG: The credit and the acknowledgement are two steps. If only the first happens, the reclaimer credits the points again.
	if err := rdb.RPush(ctx, ledger, m.Values["ref"]).Err(); err != nil {
		return err
	}
	return rdb.XAck(ctx, stream, group, m.ID).Err()
}
