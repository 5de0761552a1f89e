//seedbed:allow no run depends on what it tells the go command

// Package testinputs tells go test what the result of a test depends on, so that it prints no stale "ok (cached)".
//
// A test binary logs the variables and files that it reads through package os, and the go command keeps its result until
// one of them changes. That misses what other processes read, and all files outside of the module.
package testinputs

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

const logFlag = "test.testlogfile"

// arguments are read early. While a machine runs, os.Args and package flag are those of the machine.
var arguments = slices.Clone(os.Args)

// logFile returns the path of the log of this process, or "".
func logFile() string {
	for _, argument := range arguments {
		if path, ok := strings.CutPrefix(argument, "-"+logFlag+"="); ok {
			return path
		}
	}
	return ""
}

// Wanted reports whether this process is a test whose result the go command may cache.
func Wanted() bool { return logFile() != "" }

// NeverCache keeps the result of this process out of the cache.
func NeverCache() {
	// Package testing goes on writing to the removed file, and the go command refuses an empty log.
	if Wanted() && os.Remove(logFile()) == nil {
		_ = os.WriteFile(logFile(), nil, 0o666) // a second call of M.Run needs the file
	}
}

// Variables makes variables of the environment inputs of the test.
func Variables(names ...string) {
	for _, name := range names {
		_ = os.Getenv(name)
	}
}

// packageDirectory is read early, since a test may leave it.
var packageDirectory, _ = os.Getwd()

var realPackageDirectory = sync.OnceValue(func() string {
	real, _ := filepath.EvalSymlinks(packageDirectory)
	return real
})

// firstSeen has an fs.FileInfo for the path of each regular file that [Files] has got.
var firstSeen sync.Map

// Files makes files inputs of the test, wherever they are and even if they are missing. A directory stands for the names
// in it.
func Files(paths ...string) {
	if !Wanted() {
		return
	}
	for _, path := range paths {
		name, err := belowPackage(path)
		if err != nil {
			NeverCache()
			return
		}
		info, err := os.Stat(name)
		if err == nil && info.Mode().IsRegular() {
			firstSeen.LoadOrStore(name, info)
		}
	}
}

// belowPackage returns a name of a file that begins with the directory of the package, and may go on with "..". The go
// command takes that for a file of the module.
func belowPackage(path string) (string, error) {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	relative, err := filepath.Rel(realPackageDirectory(), absolute)
	return packageDirectory + string(filepath.Separator) + relative, err
}

// walked has the directories that [Tree] has seen.
var walked sync.Map

// Tree calls [Files] for all of a file system, if that is a directory of this computer.
func Tree(files fs.FS) {
	if !Wanted() {
		return
	}
	root, err := files.Open(".")
	if err != nil {
		return // whoever reads the files reports it
	}
	defer root.Close()
	directory, ok := root.(*os.File)
	if !ok {
		return
	}
	path, _ := filepath.Abs(directory.Name())
	if _, ok := walked.LoadOrStore(path, true); ok {
		return
	}
	_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, _ error) error {
		Files(filepath.Join(path, name))
		return nil
	})
}

// Recheck calls [NeverCache] if a file has changed since [Files] got it. The go command looks at the inputs only after
// the test, so it would keep the result for a source that was saved meanwhile and has never run.
func Recheck() {
	for name, value := range firstSeen.Range {
		before := value.(fs.FileInfo)
		now, err := os.Stat(name.(string))
		if err != nil {
			continue // tests remove their temporary files
		}
		if now.Size() != before.Size() || !now.ModTime().Equal(before.ModTime()) {
			NeverCache()
			return
		}
	}
}
