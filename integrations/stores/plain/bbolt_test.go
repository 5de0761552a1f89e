package plain

import (
	"fmt"
	"path/filepath"
	"testing"

	"go.etcd.io/bbolt"
)

// openBolt opens an empty database.
func openBolt(t *testing.T) *bbolt.DB {
	db, err := bbolt.Open(filepath.Join(t.TempDir(), "db"), 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	return db
}

// A transaction writes to a bucket and moves it. The write is lost: see docs/findings/bbolt-move-bucket.md.
func TestMoveBucketLosesWrites(t *testing.T) {
	db := openBolt(t)
	err := db.Update(func(tx *bbolt.Tx) error {
		to, err := tx.CreateBucket([]byte("to"))
		if err != nil {
			return err
		}
		moved, err := tx.CreateBucket([]byte("moved"))
		if err != nil {
			return err
		}
		if err := moved.Put([]byte("key"), []byte("value")); err != nil {
			return err
		}
		return tx.MoveBucket([]byte("moved"), nil, to)
	})
	if err != nil {
		t.Fatal(err)
	}
	db.View(func(tx *bbolt.Tx) error {
		if value := tx.Bucket([]byte("to")).Bucket([]byte("moved")).Get([]byte("key")); value != nil {
			t.Errorf("got %q: the bug is fixed, so its page must change", value)
		}
		return nil
	})
}

// A transaction deletes a bucket in another one, and moves that. The deleted bucket is still there, but its pages are free: see
// docs/findings/bbolt-move-bucket.md.
func TestMoveBucketDamagesDatabase(t *testing.T) {
	db := openBolt(t)
	err := db.Update(func(tx *bbolt.Tx) error {
		if _, err := tx.CreateBucket([]byte("to")); err != nil {
			return err
		}
		moved, err := tx.CreateBucket([]byte("moved"))
		if err != nil {
			return err
		}
		deleted, err := moved.CreateBucket([]byte("deleted"))
		if err != nil {
			return err
		}
		return deleted.Put([]byte("key"), make([]byte, db.Info().PageSize)) // so the bucket has its own pages
	})
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		if err := tx.Bucket([]byte("moved")).DeleteBucket([]byte("deleted")); err != nil {
			return err
		}
		return tx.MoveBucket([]byte("moved"), nil, tx.Bucket([]byte("to")))
	})
	if err != nil {
		t.Fatal(err)
	}
	db.View(func(tx *bbolt.Tx) error {
		damages := 0
		for err := range tx.Check() {
			t.Log(err)
			damages++
		}
		if damages == 0 {
			t.Error("the database is not damaged: the bug is fixed, so its page must change")
		}
		return nil
	})
}

// A transaction deletes some of the keys in the middle. Prev returns nil there, as if there were no keys before them: see
// docs/findings/bbolt-cursor.md.
func TestPrevStopsAtEmptyPage(t *testing.T) {
	db := openBolt(t)
	key := func(i int) []byte { return fmt.Appendf(nil, "%03d", i) }
	err := db.Update(func(tx *bbolt.Tx) error {
		bucket, err := tx.CreateBucket([]byte("bucket"))
		for i := 0; i < 100 && err == nil; i++ {
			err = bucket.Put(key(i), make([]byte, db.Info().PageSize/4))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bbolt.Tx) error {
		bucket := tx.Bucket([]byte("bucket"))
		for i := 30; i < 60; i++ {
			if err := bucket.Delete(key(i)); err != nil {
				return err
			}
		}
		found, cursor := 0, bucket.Cursor()
		for key, _ := cursor.Last(); key != nil; key, _ = cursor.Prev() {
			found++
		}
		t.Logf("Prev finds %d of 70 keys", found)
		if found == 70 {
			t.Error("all 70 keys are found: the bug is fixed, so its page must change")
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
