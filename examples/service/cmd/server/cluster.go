package main

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
)

// A record is a value of a key. Revision 0 means that the key has none.
type record struct {
	Revision int64
	Value    []byte
}

// compare orders records by age. Concurrent writes can have the same revision, and then the value decides.
func compare(a, b record) int {
	return cmp.Or(cmp.Compare(a.Revision, b.Revision), bytes.Compare(a.Value, b.Value))
}

// A replica has the newest record that it has seen of each key. It is the local database or a peer.
type replica interface {
	get(key string) (record, error)
	// put stores a record durably, unless the replica has a newer one.
	put(key string, r record) error
}

// A cluster reads and writes with the algorithm of Attiya, Bar-Noy and Dolev, which needs no leader. An operation
// returns only when a majority has its record or a newer one, and each later operation first asks a majority. Any two
// majorities share a replica, so it sees that record.
type cluster []replica

func (c cluster) write(key string, value []byte) error {
	newest, err := c.newest(key)
	if err != nil {
		return err
	}
	return c.store(key, record{newest.Revision + 1, value})
}

func (c cluster) read(key string) (record, error) {
	newest, err := c.newest(key)
	if err != nil || newest.Revision == 0 {
		return record{}, err
	}
	return newest, c.store(key, newest) // its write may not have reached a majority
}

func (c cluster) newest(key string) (record, error) {
	records, err := c.majority(func(to replica) (record, error) { return to.get(key) })
	if err != nil {
		return record{}, err
	}
	return slices.MaxFunc(records, compare), nil
}

func (c cluster) store(key string, r record) error {
	_, err := c.majority(func(to replica) (record, error) { return r, to.put(key, r) })
	return err
}

// majority asks all replicas at once, and returns as soon as a majority has answered without an error.
func (c cluster) majority(ask func(replica) (record, error)) (records []record, err error) {
	type answer struct {
		record
		err error
	}
	answers := make(chan answer, len(c))
	for _, to := range c {
		go func() {
			r, err := ask(to)
			answers <- answer{r, err}
		}()
	}
	for range c {
		if a := <-answers; a.err != nil {
			err = a.err
		} else if records = append(records, a.record); len(records) > len(c)/2 {
			return records, nil
		}
	}
	return nil, fmt.Errorf("no majority: %w", err)
}
