// Webhooks delivers events to a subscriber, and retries with backoff. Each delivery is a file until it has succeeded.
package main

import (
	"context"
	"crypto/rand"
	"log"
	"net/http"
	"os"
	"time"

	"seedbed.example/integrations/background/internal/durable"
	"seedbed.example/integrations/background/internal/jsonapi"
	"seedbed.example/integrations/background/internal/partner"
	"seedbed.example/integrations/background/internal/poll"
)

var broken = os.Getenv("BUG") == "1"

const (
	fresh  = "/var/lib/webhooks/new"
	failed = "/var/lib/webhooks/retry"
)

type delivery struct {
	ID       string `json:"id"`
	Ref      string `json:"ref"`
	Attempts int    `json:"attempts"`
}

// The slots limit the number of concurrent requests to the subscriber.
var slots = make(chan struct{}, 4)

func main() {
	for _, dir := range []string{fresh, failed} {
		poll.Until("creating "+dir, func() error { return durable.MkdirAll(dir) })
	}
	// The retries are read first, because resuming a new delivery may add one.
	dirs := []string{failed, fresh}
	if broken {
		// BUG: Retries are left to their timers, which end with the process. A restart strands each delivery that waits for one.
		dirs = []string{fresh}
	}
	for _, dir := range dirs {
		poll.Until("reading "+dir, func() error { return resume(dir) })
	}
	jsonapi.Handle("POST /events", accept)
	jsonapi.Serve()
}

func resume(dir string) error {
	deliveries, err := durable.Load[delivery](dir)
	for _, d := range deliveries {
		go deliver(dir, *d)
	}
	return err
}

func accept(_ context.Context, _ string, in delivery) (any, error) {
	d := delivery{ID: rand.Text(), Ref: in.Ref}
	if err := durable.Save(fresh, d.ID, d); err != nil {
		return nil, err
	}
	go deliver(fresh, d)
	return d, nil
}

// deliver makes one attempt for a delivery whose file is in dir. The subscriber drops repetitions by the ID.
func deliver(dir string, d delivery) {
	slots <- struct{}{}
	err := partner.Call(context.Background(), http.MethodPost, "https://subscriber.example/hooks", d.ID, d)
	<-slots
	if err == nil {
		discard(dir, d)
		return
	}
	d.Attempts++
	log.Printf("attempt %d of %s: %v", d.Attempts, d.ID, err)
	if err := durable.Save(failed, d.ID, d); err != nil {
		log.Printf("recording the attempt of %s: %v", d.ID, err)
	} else if dir == fresh {
		discard(fresh, d)
		dir = failed
	}
	delay := poll.Backoff(d.Attempts, 5*time.Second, time.Minute)
	time.AfterFunc(delay, func() { deliver(dir, d) })
}

// discard only logs a failure, because a file that stays merely causes a repetition.
func discard(dir string, d delivery) {
	if err := durable.Remove(dir, d.ID); err != nil {
		log.Printf("removing %s: %v", d.ID, err)
	}
}
