package storage

import (
	"errors"
	"io"
)

// ReadAll returns the contents of a file.
func ReadAll(file File) ([]byte, error) {
	size, err := file.Size()
	if err != nil {
		return nil, err
	}
	data := make([]byte, size)
	if _, err := file.ReadAt(data, 0); err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	return data, nil
}

// ReplaceFile atomically replaces the contents of a file and makes them
// durable. After a crash during the call, the file has either the old or the
// new contents. It writes to a temporary file, name + ".new", and renames it.
// If ReplaceFile returns an error, the file may have the old or the new
// contents.
//
// A process that is killed during the call can leave new contents that are not
// yet durable. So call [Disk.SyncDir] at the start, before you read the file.
func ReplaceFile(disk Disk, name string, data []byte) (File, error) {
	temporary := name + ".new"
	file, err := disk.Create(temporary)
	if err != nil {
		return nil, err
	}
	if _, err := file.Write(data); err != nil {
		return nil, err
	}
	if err := file.Sync(); err != nil {
		return nil, err
	}
	if err := disk.Rename(temporary, name); err != nil {
		return nil, err
	}
	return file, disk.SyncDir()
}
