package main

import (
	"database/sql"
	"errors"
	"os"
	"path/filepath"

	_ "modernc.org/sqlite"
)

// A database is the replica of this server.
type database struct{ *sql.DB }

func openDatabase(dir string) (database, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return database{}, err
	}
	db, err := sql.Open("sqlite", filepath.Join(dir, "kv.db")+"?_pragma=journal_mode(WAL)&_pragma=synchronous(FULL)")
	if err != nil {
		return database{}, err
	}
	db.SetMaxOpenConns(1) // SQLite has one writer at a time
	// A process that was killed may have left a commit in the log without an fsync. The checkpoint makes it durable
	// before anyone can read it.
	_, err = db.Exec(`
		CREATE TABLE IF NOT EXISTS records (key TEXT PRIMARY KEY, revision INTEGER NOT NULL, value BLOB NOT NULL);
		PRAGMA wal_checkpoint(TRUNCATE)`)
	if err != nil {
		return database{}, errors.Join(err, db.Close())
	}
	return database{db}, nil
}

func (db database) get(key string) (r record, err error) {
	err = db.QueryRow(`SELECT revision, value FROM records WHERE key = ?`, key).Scan(&r.Revision, &r.Value)
	if errors.Is(err, sql.ErrNoRows) {
		return record{}, nil
	}
	return r, err
}

func (db database) put(key string, r record) error {
	_, err := db.Exec(`
		INSERT INTO records VALUES (?, ?, coalesce(?, x''))
		ON CONFLICT DO UPDATE SET revision = excluded.revision, value = excluded.value
		WHERE (excluded.revision, excluded.value) > (revision, value)`, key, r.Revision, r.Value)
	return err
}

func (db database) keys() (keys []string, err error) {
	rows, err := db.Query(`SELECT key FROM records`)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	for rows.Next() {
		var key string
		if err := rows.Scan(&key); err != nil {
			return nil, err
		}
		keys = append(keys, key)
	}
	return keys, rows.Err()
}
