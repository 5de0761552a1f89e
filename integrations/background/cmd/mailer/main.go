// Mailer queues mails in a Redis list, and hands each to a mail provider.
package main

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"log"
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
	queue   = "mail:queue"
	sending = "mail:sending"
)

var rdb = redisenv.Client()

type mail struct {
	ID  string `json:"id"`
	Ref string `json:"ref"`
}

func main() {
	jsonapi.Handle("POST /mails", enqueue)
	go poll.Every("sender", 200*time.Millisecond, send)
	jsonapi.Serve()
}

func enqueue(ctx context.Context, _ string, m mail) (any, error) {
	m.ID = rand.Text()
	entry, err := json.Marshal(m)
	if err != nil {
		return nil, err
	}
	return m, rdb.LPush(ctx, queue, entry).Err()
}

// next returns a mail that an earlier attempt has left unfinished, or else takes one from the queue.
func next(ctx context.Context) (string, error) {
	entry, err := rdb.LIndex(ctx, sending, -1).Result()
	if !errors.Is(err, redis.Nil) {
		return entry, err
	}
	if !broken {
		return rdb.LMove(ctx, queue, sending, "RIGHT", "LEFT").Result()
	}
	// BUG: Between these two commands the mail is in no list, so a crash or a broken connection loses it.
	entry, err = rdb.RPop(ctx, queue).Result()
	if err != nil {
		return "", err
	}
	return entry, rdb.LPush(ctx, sending, entry).Err()
}

// send keeps a mail in Redis until the provider has it. The provider drops repetitions by the ID.
func send(ctx context.Context) (bool, error) {
	entry, err := next(ctx)
	if errors.Is(err, redis.Nil) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	var m mail
	if err := json.Unmarshal([]byte(entry), &m); err != nil {
		log.Printf("dropping the malformed entry %q: %v", entry, err)
		return true, rdb.LRem(ctx, sending, 1, entry).Err()
	}
	if err := partner.Call(ctx, http.MethodPost, "http://mail.example/messages", m.ID, m); err != nil {
		return false, err
	}
	return true, rdb.LRem(ctx, sending, 1, entry).Err()
}
