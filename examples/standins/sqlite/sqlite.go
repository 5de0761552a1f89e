// Package sqlite opens a SQLite database on the simulated disk of a machine. It is the real library, translated to Go.
package sqlite

import (
	"database/sql"
	"errors"

	_ "modernc.org/sqlite"
)

// Without is for Setup.Without. SQLite relies on fsync, and on reading back what it has written.
var Without = []string{"baddisk"}

// Open opens a database in which a transaction is durable when its commit returns.
func Open(path string) (*sql.DB, error) {
	db, err := sql.Open("sqlite", path+"?_txlock=immediate"+
		"&_pragma=busy_timeout(5000)&_pragma=journal_mode(WAL)&_pragma=synchronous(FULL)")
	if err != nil {
		return nil, err
	}
	// A process that was killed may have left a commit in the log without an fsync. The checkpoint makes it durable
	// before anyone can read it.
	if _, err := db.Exec("PRAGMA wal_checkpoint(TRUNCATE)"); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}
