// Package store is called by simulated code and by others. It doesn't import the
// engine.
package store

import (
	"maps"
	"os"
	"slices"
	"time"
)

type Store struct{ entries map[string]string }

func (s *Store) Load() { s.read() }

func (s *Store) read() { _ = time.Now() }

func Open(name string) { _, _ = os.Open(name) }

func Any(m map[string]int) string {
	for k := range m {
		return k
	}
	return ""
}

func Keys(m map[string]int) []string { return slices.Sorted(maps.Keys(m)) }

func (s *Store) Put(k, v string) { s.entries[k] = v }

//seedbed:allow it is for the log only
func Stamp() int64 { return time.Now().UnixNano() }
