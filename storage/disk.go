package storage

import "errors"

// A Disk is a directory of files. [Simulated] implements it; so can a directory
// of a real disk.
//
// [File.Sync] makes the contents of a file durable, and [Disk.SyncDir] makes
// its name durable after it was created, renamed or removed.
type Disk interface {
	// Create creates an empty file. If the file exists, it is truncated.
	Create(name string) (File, error)
	// Open opens a file. It returns [ErrNotExist] if there is none.
	Open(name string) (File, error)
	// Rename renames a file, and replaces the file with the new name if there
	// is one.
	Rename(from, to string) error
	// Remove removes a file. It returns [ErrNotExist] if there is none.
	Remove(name string) error
	// List returns the names of all files, sorted.
	List() ([]string, error)
	// SyncDir makes all creations, renames and removals durable.
	SyncDir() error
}

// A File is an open file of a [Disk].
type File interface {
	// Write appends p to the end of the file. If the disk fills up, it returns how
	// many bytes it has written, and [ErrFull].
	Write(p []byte) (int, error)
	// WriteAt writes p at offset. If that is beyond the end of the file, the
	// gap is filled with zeros.
	WriteAt(p []byte, offset int64) (int, error)
	// ReadAt reads len(p) bytes at offset and returns how many it has read. If
	// there are fewer, the error is io.EOF.
	ReadAt(p []byte, offset int64) (int, error)
	// Truncate changes the size of the file.
	Truncate(size int64) error
	// Size returns the size of the file in bytes.
	Size() (int64, error)
	// Sync makes the contents of the file durable. If it returns an error, the
	// bytes written since the last successful Sync may be lost in a crash, even
	// if a later Sync succeeds.
	Sync() error
}

// Errors returned by disks and files.
var (
	ErrNotExist = errors.New("file does not exist")
	ErrFull     = errors.New("no space left on disk")
	ErrIO       = errors.New("input/output error")
	ErrCrashed  = errors.New("the machine crashed after the file was opened")
)

// SectorSize is the size in bytes of a sector. The disk writes each sector
// atomically, also in a torn write.
const SectorSize = 512
