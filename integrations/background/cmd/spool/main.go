// Spool appends events to a local log, ships them to a collector, and compacts the log to those that are not yet shipped.
package main

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"net/http"
	"os"
	"sync"
	"time"

	"seedbed.example/integrations/background/internal/durable"
	"seedbed.example/integrations/background/internal/jsonapi"
	"seedbed.example/integrations/background/internal/partner"
	"seedbed.example/integrations/background/internal/poll"
)

var broken = os.Getenv("BUG") == "1"

const (
	dir  = "/var/lib/spool"
	path = dir + "/events.log"
)

type event struct {
	ID  string `json:"id"`
	Ref string `json:"ref"`
}

type spool struct {
	mu      sync.Mutex
	pending []event
	shipped int  // The log still has this many events that have been shipped.
	sound   bool // The log is known to be on the disk and to end with a whole line.
}

func main() {
	s := &spool{}
	poll.Until("opening the log", s.load)
	jsonapi.Handle("POST /events", s.add)
	go poll.Every("shipper", time.Second, s.ship)
	go poll.Every("compactor", 1500*time.Millisecond, s.compact)
	jsonapi.Serve()
}

func encode(e event) []byte {
	data, _ := json.Marshal(e) // Strings can always be encoded.
	return fmt.Appendf(nil, "%08x %s\n", crc32.ChecksumIEEE(data), data)
}

// load skips torn lines, since those were never acknowledged.
func (s *spool) load() error {
	if err := durable.MkdirAll(dir); err != nil {
		return err
	}
	data, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for line := range bytes.Lines(data) {
		_, record, _ := bytes.Cut(line, []byte(" "))
		var e event
		if json.Unmarshal(record, &e) == nil && bytes.Equal(line, encode(e)) {
			s.pending = append(s.pending, e)
		}
	}
	return nil
}

func (s *spool) add(_ context.Context, _ string, e event) (any, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.sound {
		if err := s.rewrite(); err != nil {
			return nil, err
		}
	}
	e.ID = rand.Text()
	if err := durable.Write(path, os.O_APPEND, encode(e)); err != nil {
		s.sound = false
		return nil, err
	}
	s.pending = append(s.pending, e)
	return e, nil
}

// ship sends the oldest event. The collector drops repetitions by the ID.
func (s *spool) ship(ctx context.Context) (bool, error) {
	s.mu.Lock()
	pending := s.pending
	s.mu.Unlock()
	if len(pending) == 0 {
		return false, nil
	}
	if err := partner.Call(ctx, http.MethodPost, "http://collector.example/events", pending[0].ID, pending[0]); err != nil {
		return false, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pending = s.pending[1:]
	s.shipped++
	return true, nil
}

func (s *spool) compact(context.Context) (bool, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.shipped == 0 {
		return false, nil
	}
	return false, s.rewrite()
}

// rewrite replaces the log by one with the pending events. The caller holds the lock.
func (s *spool) rewrite() error {
	var data []byte
	for _, e := range s.pending {
		data = append(data, encode(e)...)
	}
	s.sound = false
	var err error
	if broken {
		// BUG: The new log replaces the old one before its content is on the disk, so a power loss can leave it empty.
		err = os.WriteFile(path+".new", data, 0o644)
	} else {
		err = durable.Write(path+".new", os.O_CREATE|os.O_TRUNC, data)
	}
	if err != nil {
		return err
	}
	if err := os.Rename(path+".new", path); err != nil {
		return err
	}
	if err := durable.Sync(dir); err != nil {
		return err
	}
	s.sound = true
	s.shipped = 0
	return nil
}
