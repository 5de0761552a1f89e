// Texts sends each text message at most once, through a gateway that has no idempotency keys.
// A message whose fate cannot be known ends in the state "unknown".
package main

import (
	"context"
	"crypto/rand"
	"errors"
	"net/http"
	"os"
	"slices"
	"sync"
	"time"

	"seedbed.example/integrations/background/internal/durable"
	"seedbed.example/integrations/background/internal/jsonapi"
	"seedbed.example/integrations/background/internal/partner"
	"seedbed.example/integrations/background/internal/poll"
)

var broken = os.Getenv("BUG") == "1"

const dir = "/var/lib/texts"

type message struct {
	ID       string `json:"id"`
	Ref      string `json:"ref"`
	State    string `json:"state"`
	Attempts int    `json:"attempts"`

	due time.Time // It is not saved, so that only the monotonic clock matters.
}

var (
	mu       sync.Mutex
	messages []*message
)

func main() {
	poll.Until("reading the messages", load)
	jsonapi.Handle("POST /messages", create)
	jsonapi.Handle("GET /messages/{id}", read)
	go poll.Every("sender", 100*time.Millisecond, send)
	jsonapi.Serve()
}

func load() error {
	err := durable.MkdirAll(dir)
	if err != nil {
		return err
	}
	messages, err = durable.Load[message](dir)
	for _, m := range messages {
		if m.State == "sending" {
			m.State = "unknown"
		}
	}
	return err
}

func create(_ context.Context, _ string, in message) (any, error) {
	m := message{ID: rand.Text(), Ref: in.Ref, State: "queued"}
	if err := durable.Save(dir, m.ID, m); err != nil {
		return nil, err
	}
	mu.Lock()
	defer mu.Unlock()
	messages = append(messages, new(m))
	return m, nil
}

func read(_ context.Context, id string, _ struct{}) (any, error) {
	mu.Lock()
	defer mu.Unlock()
	i := slices.IndexFunc(messages, func(m *message) bool { return m.ID == id })
	if i < 0 {
		return nil, jsonapi.ErrNotFound
	}
	return *messages[i], nil
}

func nextDue() *message {
	mu.Lock()
	defer mu.Unlock()
	for _, m := range messages {
		if m.State == "queued" && !m.due.After(time.Now()) {
			return m
		}
	}
	return nil
}

// send records its intent on the disk before it calls the gateway. No other goroutine changes a message.
func send(ctx context.Context) (bool, error) {
	stored := nextDue()
	if stored == nil {
		return false, nil
	}
	m := *stored
	m.State = "sending"
	m.Attempts++
	if err := durable.Save(dir, m.ID, m); err != nil {
		return false, err
	}
	err := partner.Call(ctx, http.MethodPost, "http://gateway.example/sms", "", m)
	retry := partner.NeverSent(err)
	if broken {
		// BUG: A timeout or an error status does not prove that the gateway has sent nothing, so the retry may be a second text.
		retry = true
	}
	switch {
	case err == nil:
		m.State = "sent"
	case retry:
		m.State = "queued"
		m.due = time.Now().Add(poll.Backoff(m.Attempts, 30*time.Second, 2*time.Minute))
	default:
		m.State = "unknown"
	}
	mu.Lock()
	*stored = m
	mu.Unlock()
	return true, errors.Join(err, durable.Save(dir, m.ID, m))
}
