// Journal keeps each new entry in a file of its own, and moves those into an archive every five minutes.
package main

import (
	"context"
	"log"
	"os"
	"slices"
	"sync"
	"time"

	"seedbed.example/integrations/background/internal/durable"
	"seedbed.example/integrations/background/internal/jsonapi"
	"seedbed.example/integrations/background/internal/poll"
)

var broken = os.Getenv("BUG") == "1"

const recent, archive = "/var/lib/journal/recent", "/var/lib/journal/archive"

var mu sync.Mutex // guards both directories

type entry struct {
	Ref string `json:"ref"`
}

func main() {
	for _, dir := range []string{recent, archive} {
		poll.Until("creating "+dir, func() error { return durable.MkdirAll(dir) })
	}
	jsonapi.Handle("POST /entries", create)
	jsonapi.Handle("GET /entries", list)
	go func() {
		for range time.Tick(5 * time.Minute) {
			poll.Until("archiving", archiveAll)
		}
	}()
	jsonapi.Serve()
}

func create(_ context.Context, _ string, e entry) (any, error) {
	mu.Lock()
	defer mu.Unlock()
	return e, durable.Save(recent, e.Ref, e)
}

func list(context.Context, string, struct{}) (any, error) {
	mu.Lock()
	defer mu.Unlock()
	all := []entry{}
	for _, dir := range []string{archive, recent} {
		entries, err := durable.Load[entry](dir)
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			if !slices.Contains(all, *e) {
				all = append(all, *e)
			}
		}
	}
	return all, nil
}

func archiveAll() error {
	mu.Lock()
	defer mu.Unlock()
	entries, err := durable.Load[entry](recent)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if broken { // BUG: Until it is saved again, the entry is only in memory.
			forget(e)
		}
		poll.Until("saving "+e.Ref, func() error { return durable.Save(archive, e.Ref, e) })
		if !broken {
			forget(e)
		}
	}
	return nil
}

func forget(e *entry) {
	if err := durable.Remove(recent, e.Ref); err != nil {
		log.Print(err)
	}
}
