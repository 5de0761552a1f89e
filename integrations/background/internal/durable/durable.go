// Package durable writes files so that they survive a power loss.
package durable

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
)

// Sync flushes a file or a directory to the disk.
func Sync(path string) error {
	file, err := os.Open(path)
	if err != nil {
		return err
	}
	defer file.Close()
	return file.Sync()
}

// MkdirAll creates a directory with an absolute path, and flushes it and all directories above it.
func MkdirAll(dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return err
	}
	for ; dir != "/"; dir = filepath.Dir(dir) {
		if err := Sync(dir); err != nil {
			return err
		}
	}
	return Sync("/")
}

// Write opens a file with the further flags, writes to it and flushes it.
func Write(path string, flags int, data []byte) error {
	file, err := os.OpenFile(path, os.O_WRONLY|flags, 0o644)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	if err == nil {
		err = file.Sync()
	}
	return errors.Join(err, file.Close())
}

// Save atomically replaces the record with an ID in a directory. After an error, the old or the new record may be there.
func Save(dir, id string, record any) error {
	data, err := json.Marshal(record)
	if err != nil {
		return err
	}
	path := filepath.Join(dir, id)
	if err := Write(path+".tmp", os.O_CREATE|os.O_TRUNC, data); err != nil {
		return err
	}
	if err := os.Rename(path+".tmp", path+".json"); err != nil {
		return err
	}
	return Sync(dir)
}

// Remove deletes a record. A power loss may bring it back.
func Remove(dir, id string) error {
	return os.Remove(filepath.Join(dir, id+".json"))
}

// Load returns all records of a directory.
func Load[T any](dir string) ([]*T, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var records []*T
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) != ".json" {
			continue
		}
		data, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil {
			return nil, err
		}
		record := new(T)
		if err := json.Unmarshal(data, record); err != nil {
			return nil, err
		}
		records = append(records, record)
	}
	return records, nil
}
