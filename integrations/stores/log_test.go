package stores

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"
)

// A logDB is a database that keeps its entries in a log, and in memory where the last one of each
// key is. P is a position in the log.
type logDB[P any] struct {
	mu   sync.Mutex
	log  positionLog[P]
	last map[string]P
}

type positionLog[P any] interface {
	Append(data []byte) (P, error)
	ReadAt(p P) ([]byte, error)
	Close() error
}

// An entry gives keys, which spaces separate, a value.
type entry struct {
	Keys  string `json:"Key"` // the saved runs depend on the length of entries
	Value string
}

// found is called for each entry of a log that was opened.
func (db *logDB[P]) found(p P, data []byte) error {
	var e entry
	if err := json.Unmarshal(data, &e); err != nil {
		return err
	}
	db.changed(p, e)
	return nil
}

func (db *logDB[P]) changed(p P, e entry) {
	for key := range strings.FieldsSeq(e.Keys) {
		db.last[key] = p
	}
}

// Get implements [Database].
func (db *logDB[P]) Get(key string) (string, error) {
	db.mu.Lock()
	defer db.mu.Unlock()
	return db.get(key)
}

func (db *logDB[P]) get(key string) (string, error) {
	p, ok := db.last[key]
	if !ok {
		return "", nil
	}
	data, err := db.log.ReadAt(p)
	if err != nil {
		return "", err
	}
	var e entry
	err = json.Unmarshal(data, &e)
	return e.Value, err
}

// Change implements [Database].
func (db *logDB[P]) Change(value string, keys ...string) error {
	db.mu.Lock()
	defer db.mu.Unlock()
	return db.append(entry{strings.Join(keys, " "), value})
}

func (db *logDB[P]) append(e entry) error {
	data, err := json.Marshal(e)
	if err != nil {
		return err
	}
	p, err := db.log.Append(data)
	if err == nil {
		db.changed(p, e)
	}
	return err
}

// Scan implements [Database].
func (db *logDB[P]) Scan(prefix string, found func(value string)) error {
	db.mu.Lock()
	defer db.mu.Unlock()
	for _, key := range slices.Sorted(maps.Keys(db.last)) {
		if strings.HasPrefix(key, prefix) {
			value, err := db.get(key)
			if err != nil {
				return err
			}
			if value != "" {
				found(value)
			}
		}
	}
	return nil
}

// Close implements [Database].
func (db *logDB[P]) Close() error { return db.log.Close() }
