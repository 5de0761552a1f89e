package gocmd

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// This file does without golang.org/x/mod. Modules that import Seedbed lack its checksum, and would stop compiling.

// A ModFile is a go.mod or a go.work. See "go help mod edit".
type ModFile struct {
	Go      string
	GoDebug []struct{ Key, Value string }
	Exclude []Version
	Replace []struct{ Old, New Version }
	Use     []struct{ DiskPath string }
}

// A Version is a module in a [ModFile], or a directory that replaces one.
type Version struct{ Path, Version string }

func (v Version) String() string { return strings.TrimSuffix(v.Path+"@"+v.Version, "@") }

// FindModule returns the root of the module around an absolute directory and the text of its go.mod, or "" if there is
// none. Unlike "go env GOMOD", it needs no go command.
func FindModule(dir string) (root string, goMod []byte) {
	goMod, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	switch {
	case err == nil:
		return dir, goMod
	case dir == filepath.Dir(dir):
		return "", nil
	}
	return FindModule(filepath.Dir(dir))
}

// ModulePath returns the path that a go.mod declares, or "".
func ModulePath(goMod []byte) string {
	found := regexp.MustCompile(`(?m)^\s*module\s+"?([^\s"]+)`).FindSubmatch(goMod)
	if found == nil {
		return ""
	}
	return string(found[1])
}
