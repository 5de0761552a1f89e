package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"

	"seedbed.example/internal/base/gocmd"
	"seedbed.example/internal/base/shell"
)

// self returns the command that runs this program again, ready to be pasted into
// a shell. A program started by go run is deleted when it ends, so it is go run
// again.
func self() string {
	path, err := os.Executable()
	if err != nil {
		return "seedbed"
	}
	if info, ok := debug.ReadBuildInfo(); ok && info.Path != "" && builtByGoRun.MatchString(filepath.ToSlash(path)) {
		return "go run " + goRunTarget(info)
	}
	if found, err := exec.LookPath(filepath.Base(path)); err == nil && found == path {
		return filepath.Base(path)
	}
	return shell.Current().Program(os.Args[0])
}

// builtByGoRun matches the path of a program in a temporary directory or in the cache of the go command.
var builtByGoRun = regexp.MustCompile(`/go-build\d+/b\d+/|/[0-9a-f]{64}-d/`)

// goRunTarget returns the argument with which go run builds a program. One that was downloaded needs its version,
// unless the module here requires that.
func goRunTarget(info *debug.BuildInfo) string {
	if info.Main.Sum == "" {
		return info.Path
	}
	dir, _ := os.Getwd()
	_, goMod := gocmd.FindModule(dir)
	if strings.Contains(string(goMod), info.Main.Path+" "+info.Main.Version) {
		return info.Path
	}
	return info.Path + "@" + info.Main.Version
}

// quote quotes text for a shell, if it needs to be.
func quote(text string) string { return shell.Current().Word(text) }
