package overlay

import (
	"errors"
	"os/exec"
	"path/filepath"

	"seedbed.example/internal/base/cachedir"
	"seedbed.example/internal/base/goflags"
)

// An environment is a list like [os.Environ]. A test that builds itself again needs the one with which it was
// started: it may have changed HOME or PATH since.
type environment []string

func (e environment) get(name string) string { return goflags.Last(e, name) }

// goCommand returns the path of the go command.
func (e environment) goCommand() (string, error) {
	for _, dir := range filepath.SplitList(e.get("PATH")) {
		if path, err := exec.LookPath(filepath.Join(dir, "go")); err == nil && filepath.IsAbs(dir) {
			return path, nil
		}
	}
	return "", errors.New("the go command is not in $PATH")
}

// Cache returns Seedbed's directory in the user's cache directory, for an environment.
func Cache(env []string) (string, error) {
	return cachedir.DirWith(environment(env).get)
}
