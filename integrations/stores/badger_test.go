package stores

import (
	"errors"
	"testing"

	"github.com/dgraph-io/badger/v4"

	"seedbed.example/internal/dev/released"
	"seedbed.example/scenarios"
	"seedbed.example/sim"
	"seedbed.example/simtest"
)

func TestBadger(t *testing.T) {
	// See integrations/stores/findings/badger-collected-deletion.md and badger-failed-compaction.md.
	released.Run(t, 50, onTwoFileSystems(World(openBadgerForBatches, "diskfull")),
		"^open: .*Create a new file") // see integrations/stores/findings/badger-empty-file.md
}

// onTwoFileSystems gives half of the runs a file system whose names and sizes don't go through one journal.
func onTwoFileSystems(world simtest.World) simtest.World {
	return func(w *sim.World) scenarios.Setup {
		disk := w.BaseDisk()
		disk.UnorderedNames = sim.Choose(w, "UnorderedNames", false, true)
		w.SetBaseDisk(disk)
		return world(w)
	}
}

type badgerDB struct{ *badger.DB }

func openBadger() (Database, error) { return openBadgerWith(2 << 10) }

// A transaction may take 15% of a memtable, so a batch of four entries needs a larger one.
func openBadgerForBatches() (Database, error) { return openBadgerWith(4 << 10) }

func openBadgerWith(memTableSize int64) (Database, error) {
	options := badger.DefaultOptions("/data").WithSyncWrites(true)
	options = options.WithMemTableSize(memTableSize).WithValueLogFileSize(1 << 20).WithValueThreshold(128) // it often makes a new file
	db, err := badger.Open(options)
	return badgerDB{db}, err
}

// Get implements [Database].
func (db badgerDB) Get(key string) (value string, err error) {
	err = db.View(func(tx *badger.Txn) error {
		item, err := tx.Get([]byte(key))
		if errors.Is(err, badger.ErrKeyNotFound) {
			return nil
		}
		if err != nil {
			return err
		}
		return item.Value(func(v []byte) error {
			value = string(v)
			return nil
		})
	})
	return value, err
}

// Change implements [Database].
func (db badgerDB) Change(value string, keys ...string) error {
	return db.Update(func(tx *badger.Txn) (err error) {
		for _, key := range keys {
			if value == "" {
				err = errors.Join(err, tx.Delete([]byte(key)))
			} else {
				err = errors.Join(err, tx.Set([]byte(key), []byte(value)))
			}
		}
		return err
	})
}

// Scan implements [Database].
func (db badgerDB) Scan(prefix string, found func(value string)) error {
	return db.View(func(tx *badger.Txn) error {
		i := tx.NewIterator(badger.DefaultIteratorOptions)
		defer i.Close()
		for i.Seek([]byte(prefix)); i.ValidForPrefix([]byte(prefix)); i.Next() {
			value, err := i.Item().ValueCopy(nil)
			if err != nil {
				return err
			}
			found(string(value))
		}
		return nil
	})
}

// Compact implements [Compactor].
func (db badgerDB) Compact() error { return db.RunValueLogGC(0.01) }
