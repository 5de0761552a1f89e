// Package store takes its two locks in different orders.
package store

import "sync"

// A Store has keys.
type Store struct {
	index, data sync.Mutex
	keys        []string
}

// Put adds a key.
func (s *Store) Put(key string) {
	s.index.Lock()
	defer s.index.Unlock()
	s.data.Lock()
	defer s.data.Unlock()
	s.keys = append(s.keys, key)
}

// Compact removes all keys.
func (s *Store) Compact() {
	s.data.Lock()
	defer s.data.Unlock()
	s.index.Lock()
	defer s.index.Unlock()
	s.keys = nil
}
