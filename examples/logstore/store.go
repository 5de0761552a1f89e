// Package logstore is a small HTTP store that keeps its values in a log on the disk.
package logstore

import (
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"sync"
	"time"

	"github.com/tidwall/wal"
)

// Main runs the store: PUT /key writes a value, and GET /key returns it.
func Main() {
	file, err := wal.Open("/var/lib/store", nil) // syncs each write
	if err != nil {
		log.Fatal(err)
	}
	s := &store{log: file, values: make(map[string]string)}
	if err := s.replay(); err != nil {
		log.Fatal(err)
	}
	log.Fatal(http.ListenAndServe(":8080", s))
}

// An entry is a write in the log.
type entry struct {
	Time       time.Time
	Client     string
	Key, Value string
}

type store struct {
	mu     sync.Mutex
	log    *wal.Log
	last   uint64
	values map[string]string
}

// replay reads the values that the log has.
func (s *store) replay() error {
	first, err := s.log.FirstIndex()
	if err != nil {
		return err
	}
	if s.last, err = s.log.LastIndex(); err != nil {
		return err
	}
	for i := max(first, 1); i <= s.last; i++ {
		data, err := s.log.Read(i)
		if err != nil {
			return err
		}
		var e entry
		if err := json.Unmarshal(data, &e); err != nil {
			return fmt.Errorf("log corrupt: entry %d: %w", i, err)
		}
		s.values[e.Key] = e.Value
	}
	return nil
}

// ServeHTTP implements [http.Handler].
func (s *store) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	key := r.URL.Path
	if r.Method == http.MethodGet {
		fmt.Fprint(w, s.values[key])
		return
	}
	value, err := io.ReadAll(r.Body)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	data, _ := json.Marshal(entry{time.Now(), r.RemoteAddr, key, string(value)})
	if err := s.log.Write(s.last+1, data); err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return
	}
	s.last++
	s.values[key] = string(value)
}
