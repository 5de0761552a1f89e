// Package cachedir lists and trims what Seedbed keeps in the user's cache directory.
//
// It removes only files whose names and types are those that Seedbed writes, and it follows no link.
package cachedir

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"time"
)

// Dir returns Seedbed's directory in the user's cache directory, or a substitute if the user has none that can be
// written, as in many containers. It may not exist.
func Dir() (string, error) { return DirWith(os.Getenv) }

// DirWith is [Dir] for another environment. A test may have changed HOME since it was started.
func DirWith(getenv func(string) string) (string, error) {
	// These are the rules of os.UserCacheDir.
	dir, variables := getenv("XDG_CACHE_HOME"), "$XDG_CACHE_HOME or $HOME"
	switch {
	case runtime.GOOS == "windows":
		dir, variables = getenv("LocalAppData"), "%LocalAppData%"
	case runtime.GOOS == "darwin":
		dir, variables = filepath.Join(getenv("HOME"), "Library", "Caches"), "$HOME"
	case dir == "":
		dir = filepath.Join(getenv("HOME"), ".cache")
	}
	invalid := !filepath.IsAbs(dir) && dir == getenv("XDG_CACHE_HOME")
	dir = filepath.Join(dir, "seedbed")
	if !invalid {
		dir = writableOrSubstitute(dir, getenv)
	}
	if !filepath.IsAbs(dir) {
		return "", fmt.Errorf("there is no cache directory: set %s to an absolute path that you can write to", variables)
	}
	return dir, nil
}

// The directories in it.
const (
	Binaries  = "binaries"
	Variables = "variables"
	Fleet     = "fleet"
)

// A Kind is a kind of entry.
type Kind struct {
	ID      string `json:"id"`
	Summary string `json:"summary"`
	Trimmed bool   `json:"trimmed"` // Seedbed makes such an entry again when it needs it

	path  string      // a regular expression, for a path with slashes below the directory
	types fs.FileMode // as in [fs.FileMode.Type]
}

// Kinds returns all kinds. An entry has the first that fits, and the last fits all.
func Kinds() []Kind {
	return []Kind{
		{"binaries", "tests and programs that were built again for machines", true, `binaries/[0-9a-f]{8}-.+`, 0},
		{"variables", "which package variables each of them changes", true, `variables/[0-9a-f]{16}(\.\d+)?`, 0},
		{"overlays", "the changed files of the Go runtime", true, `go1\.\d+[^/]*-[0-9a-f]{16}|new-\d+`, fs.ModeDir},
		{"releases", "modules in which released versions of programs are built", true, `release-[0-9a-f]{16}`, fs.ModeDir},
		{"toolchains", "links to downloaded versions of Go", true, `go1\.\d+[^/]*`, fs.ModeSymlink},
		{"fleet", "hunts and findings of the embedded fleet server", false, `fleet`, fs.ModeDir},
		{"other", "not written by Seedbed", false, "", 0},
	}
}

// An Entry is a file or directory that is kept or removed as a whole.
type Entry struct {
	Kind  Kind
	Path  string
	Bytes int64
	Used  time.Time // when it was last written, or read if the file system records that
}

// lockName is the file that [Use] and [Trim] lock. It stays, since two files of that name would be two locks.
const lockName = "lock"

// binaryLock matches the files of [LockBinary].
var binaryLock = regexp.MustCompile(`^binaries/[0-9a-f]{8}-[^/]+\.lock$`)

func isLock(name string) bool { return name == lockName || binaryLock.MatchString(name) }

// List returns the entries of a cache directory. Those that disappear meanwhile are left out.
func List(dir string) ([]Entry, error) { return listBelow(dir, ".") }

// listBelow returns the entries in one part of it.
func listBelow(dir, part string) ([]Entry, error) {
	kinds := Kinds()
	patterns := make([]*regexp.Regexp, len(kinds))
	for i, k := range kinds {
		patterns[i] = regexp.MustCompile("^(" + k.path + ")$")
	}
	var entries []Entry
	err := fs.WalkDir(os.DirFS(dir), part, func(name string, d fs.DirEntry, err error) error {
		if err != nil || name == "." || isLock(name) || d.IsDir() && (name == Binaries || name == Variables) {
			return unlessMissing(err)
		}
		i := 0
		for i < len(kinds)-1 && (d.Type() != kinds[i].types || !patterns[i].MatchString(name)) {
			i++
		}
		e := Entry{Kind: kinds[i], Path: filepath.Join(dir, filepath.FromSlash(name))}
		if err := e.measure(); err != nil && e.Kind.Trimmed {
			return err
		}
		entries = append(entries, e)
		if d.IsDir() {
			return fs.SkipDir
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("cache %s: %w", dir, err)
	}
	return entries, nil
}

func unlessMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

// measure sets the size and the time of the last use.
func (e *Entry) measure() error {
	return filepath.WalkDir(e.Path, func(_ string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() { // this walk reads the directories, so their times say nothing
			return unlessMissing(err)
		}
		info, err := d.Info()
		if err != nil {
			return unlessMissing(err)
		}
		if d.Type().IsRegular() {
			e.Bytes += info.Size()
		}
		for _, used := range []time.Time{info.ModTime(), accessed(info)} {
			if used.After(e.Used) {
				e.Used = used
			}
		}
		return nil
	})
}
