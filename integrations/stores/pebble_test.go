package stores

import (
	"context"
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2"

	"seedbed.example/internal/dev/released"
)

func TestPebble(t *testing.T) { released.Run(t, 300, World(openPebble, "diskfull")) }

func TestPebbleWithStrictNames(t *testing.T) {
	released.Run(t, 100, released.StrictNames(World(openPebble, "diskfull")))
}

type pebbleDB struct{ *pebble.DB }

func openPebble() (Database, error) {
	db, err := pebble.Open("/data", &pebble.Options{
		MemTableSize: 8 << 10, // it often writes a table
		// It would try again at once, and so for ever if the disk is full: github.com/cockroachdb/pebble/issues/6139.
		EventListener: &pebble.EventListener{BackgroundError: func(err error) { panic(err) }},
	})
	return pebbleDB{db}, err
}

// Get implements [Database].
func (db pebbleDB) Get(key string) (string, error) {
	value, closer, err := db.DB.Get([]byte(key))
	if errors.Is(err, pebble.ErrNotFound) {
		return "", db.awaitSync()
	}
	if err != nil {
		return "", err
	}
	copied := string(value) // in the return statement, this could happen after Close
	return copied, errors.Join(closer.Close(), db.awaitSync())
}

// awaitSync makes durable what a reader has seen. Pebble shows a write before it is synced (db.go:816).
func (db pebbleDB) awaitSync() error { return db.LogData(nil, pebble.Sync) }

// Change implements [Database].
func (db pebbleDB) Change(value string, keys ...string) (err error) {
	batch := db.NewBatch()
	for _, key := range keys {
		if value == "" {
			err = errors.Join(err, batch.Delete([]byte(key), nil))
		} else {
			err = errors.Join(err, batch.Set([]byte(key), []byte(value), nil))
		}
	}
	return errors.Join(err, batch.Commit(pebble.Sync))
}

// Scan implements [Database].
func (db pebbleDB) Scan(prefix string, found func(value string)) error {
	i, err := db.NewIter(&pebble.IterOptions{LowerBound: []byte(prefix), UpperBound: []byte(prefix + "\xff")})
	if err != nil {
		return err
	}
	for i.First(); i.Valid(); i.Next() {
		found(string(i.Value()))
	}
	return errors.Join(i.Close(), db.awaitSync())
}

// Compact implements [Compactor].
func (db pebbleDB) Compact() error {
	return db.DB.Compact(context.Background(), nil, []byte("~"), false)
}
