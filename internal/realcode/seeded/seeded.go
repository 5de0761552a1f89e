//seedbed:allow a run gets the same files whether or not they were read before

// Package seeded reads the files with which a machine starts, once for all runs of a search.
package seeded

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"io/fs"
	"os"
	"reflect"
	"sync"

	"seedbed.example/internal/core/simdisk"
)

// A File is a regular file, a directory or a symbolic link.
type File struct {
	Name     string      // its path
	Mode     fs.FileMode // one of a few, so that a run does not depend on the umask of a checkout; but see [Simulated]
	Target   string      // of a symbolic link
	Contents *Contents   // of a regular file
}

// Simulated is the [fs.FileInfo.Sys] of a file that comes from a simulated disk. Its mode is the same on each computer, and is kept.
type Simulated struct{}

// Equals reports whether another file, which may be nil, has the same mode and contents.
func (f *File) Equals(other *File) bool {
	if other == nil || f.Mode != other.Mode || f.Target != other.Target {
		return false
	}
	return f.Contents == nil || f.Contents.hash == other.Contents.hash
}

// Contents are the bytes of a file.
type Contents struct {
	Template *simdisk.Template
	hash     [sha256.Size]byte
	data     []byte
}

// cache has what was read since a search has last begun or ended. Between two searches a test may change its files.
var cache struct {
	sync.Mutex
	searches int
	trees    map[fs.FS][]File
	large    map[largeFile]*Contents
}

// mostTrees limits the cache of a test that makes a directory for each run.
const mostTrees = 256

// Keep lets runs share what they read, until release is called.
func Keep() (release func()) {
	addSearches(1)
	return sync.OnceFunc(func() { addSearches(-1) })
}

func addSearches(n int) {
	cache.Lock()
	defer cache.Unlock()
	cache.searches += n
	cache.trees, cache.large = nil, nil
	if cache.searches > 0 {
		cache.trees, cache.large = make(map[fs.FS][]File), make(map[largeFile]*Contents)
	}
}

// Read returns all files of a file system, each directory before what it contains. The caller must not change them.
func Read(files fs.FS) ([]File, error) {
	cache.Lock()
	defer cache.Unlock()
	if !isNamed(files) {
		return walk(files)
	}
	if all, ok := cache.trees[files]; ok {
		return all, nil
	}
	all, err := walk(files)
	if err == nil && cache.trees != nil && len(cache.trees) < mostTrees {
		cache.trees[files] = all
	}
	return all, err
}

// isNamed reports whether the value of a file system says which files it has. Any other may be new in each run, or change.
func isNamed(files fs.FS) bool {
	_, embedded := files.(embed.FS)
	return embedded || reflect.TypeOf(files) == reflect.TypeOf(os.DirFS(""))
}

func walk(files fs.FS) (all []File, err error) {
	err = fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		file, err := read(files, name, entry)
		all = append(all, file)
		return err
	})
	return all, err
}

func read(files fs.FS, name string, entry fs.DirEntry) (File, error) {
	if entry.Type() == fs.ModeSymlink {
		target, err := fs.ReadLink(files, name)
		return File{Name: name, Mode: fs.ModeSymlink | fs.ModePerm, Target: target}, err
	}
	info, err := entry.Info()
	if err != nil {
		return File{}, err
	}
	file := File{Name: name, Mode: 0o644}
	switch {
	case !info.Mode().IsRegular() && !info.IsDir():
		return File{}, fmt.Errorf("%s has the mode %v: want a file, a directory or a symbolic link", name, info.Mode())
	case info.Sys() == Simulated{}:
		file.Mode = info.Mode()
	case info.IsDir():
		file.Mode = fs.ModeDir | 0o755
	case info.Mode()&0o100 != 0:
		file.Mode = 0o755
	case info.Mode().Perm() == 0o600: // some programs refuse a key that others can read
		file.Mode = 0o600
	}
	if info.IsDir() {
		return file, nil
	}
	file.Contents, err = contentsOf(files, name, info.Size())
	return file, err
}
