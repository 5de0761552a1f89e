// Package poll repeats background work.
package poll

import (
	"context"
	"log"
	"math/rand/v2"
	"time"
)

// Every calls step for ever, with a deadline. It pauses for the interval unless step says that there is more to do.
func Every(name string, interval time.Duration, step func(context.Context) (more bool, err error)) {
	for {
		ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
		more, err := step(ctx)
		cancel()
		if err != nil {
			log.Printf("%s: %v", name, err)
		}
		if err != nil || !more {
			time.Sleep(interval)
		}
	}
}

// Until calls step once a second until it succeeds.
func Until(name string, step func() error) {
	for {
		err := step()
		if err == nil {
			return
		}
		log.Printf("%s: %v", name, err)
		time.Sleep(time.Second)
	}
}

// Backoff returns the delay after a number of failed attempts. It doubles from first up to limit, plus up to 25% of jitter.
func Backoff(attempts int, first, limit time.Duration) time.Duration {
	doublings := min(max(attempts-1, 0), 10)
	delay := min(first<<doublings, limit)
	return delay + rand.N(delay/4)
}
