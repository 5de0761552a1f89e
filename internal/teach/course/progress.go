package course

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// Progress says how far a learner is with a lesson or a challenge.
type Progress string

// The stages of progress.
const (
	NotStarted Progress = ""
	Started    Progress = "started"
	Finished   Progress = "finished" // the last check has passed
	Changed    Progress = "changed"  // it has passed, but the code is another one now
)

// finishedName is the file with the digest of the code that has passed the last check.
const finishedName = ".finished"

// ProgressIn returns the progress in the directory of a lesson or a challenge.
func ProgressIn(dir string) Progress {
	code, err := codeDigest(dir)
	if err != nil {
		return NotStarted
	}
	text, err := os.ReadFile(filepath.Join(dir, finishedName))
	if err != nil {
		return Started
	}
	passed := strings.TrimSpace(string(text))
	// Earlier releases have recorded the digest of the files as they were.
	verbatim, _ := digestWith(dir, func(text string) string { return text })
	if passed != code && passed != verbatim {
		return Changed
	}
	return Finished
}

func recordProgress(dir, code string, passed bool) error {
	path := filepath.Join(dir, finishedName)
	if passed {
		return os.WriteFile(path, []byte(code+"\n"), 0o666)
	}
	if err := os.Remove(path); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// codeFiles returns the paths of the Go files in a directory that are built, without tests.
func codeFiles(dir string) (paths []string, err error) {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		name := e.Name()
		if !e.IsDir() && filepath.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") &&
			name[0] != '.' && name[0] != '_' {
			paths = append(paths, filepath.Join(dir, name))
		}
	}
	return paths, err
}

// programFiles returns the code in a directory and in the packages below it, and their go.mod.
func programFiles(dir string) ([]string, error) {
	paths, err := codeFiles(dir)
	entries, _ := os.ReadDir(dir)
	for _, e := range entries {
		switch name := e.Name(); {
		case name == "go.mod":
			paths = append(paths, filepath.Join(dir, name))
		case e.IsDir() && name[0] != '.' && name[0] != '_' && name != "testdata" && name != "solution":
			below, _ := programFiles(filepath.Join(dir, name)) // what can't be read is no part of the program
			paths = append(paths, below...)
		}
	}
	return paths, err
}

// codeDigest returns a digest of the code in a directory that does not depend on its line endings.
func codeDigest(dir string) (string, error) { return digestWith(dir, withLF) }

func digestWith(dir string, normalize func(string) string) (string, error) {
	paths, err := programFiles(dir)
	if !InGo(dir) {
		paths = otherFiles(dir)
	}
	digest := sha256.New()
	for _, path := range paths {
		text, readErr := os.ReadFile(path)
		err = errors.Join(err, readErr)
		name, _ := filepath.Rel(dir, path)
		fmt.Fprintf(digest, "%q %q\n", filepath.ToSlash(name), normalize(string(text)))
	}
	return fmt.Sprintf("%x", digest.Sum(nil)), err
}
