package wal

import (
	"errors"
	"fmt"

	"seedbed.example/storage"
)

// Save atomically replaces the file with this name by one that contains a single
// record, and makes it durable.
func Save(disk storage.Disk, name string, payload []byte) error {
	record := appendRecord(make([]byte, 0, len(payload)+len(payload)/32+2*headerSize), 0, payload)
	if _, err := storage.ReplaceFile(disk, name, record); err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}

// Load returns the record that [Save] has written, or nil if there is none. The result is
// durable. A file is synced before it gets its name, so an incomplete one is corrupt, not torn.
func Load(disk storage.Disk, name string) (payload []byte, err error) {
	// An earlier process may have ended between a rename and the sync of the directory.
	if err := disk.SyncDir(); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	file, err := disk.Open(name)
	if errors.Is(err, storage.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	data, err := storage.ReadAll(file)
	if err != nil {
		return nil, err
	}
	payload, _, err = readRecord(data, 0)
	if payload == nil || err != nil {
		return nil, fmt.Errorf("%s: %w", name, ErrCorrupt)
	}
	return payload, nil
}
