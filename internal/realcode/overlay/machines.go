package overlay

import (
	"context"
	"io/fs"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
)

// The flags of the go command that all binaries with machines have in common, so that they share the build cache.
const (
	// MachineTags keep the C library out of packages net and os/user.
	MachineTags = "netgo,osusergo"
	// NoDebugInformation saves about a sixth of the time to compile. Only a debugger needs what it leaves out.
	NoDebugInformation = "-gcflags=all=-dwarf=false"
)

// FirstBuildTag marks a test that the command simtest has built for machines, without knowing whether it needs cgo.
const FirstBuildTag = "seedbed_simtest"

// IsFirstBuild reports whether the command simtest has built a binary.
func IsFirstBuild(info *debug.BuildInfo) bool {
	return slices.Contains(strings.Split(module.Setting(info, "-tags"), ","), FirstBuildTag)
}

// ForMachines is like [PrepareWith], but leaves out what only the test command needs: saved schedules are not
// replayed, and the binary has no second copy of the simulated Linux.
func ForMachines(ctx context.Context, dir string, env []string) (*Toolchain, error) {
	return prepare(ctx, dir, env, true)
}

// HasSchedules reports whether the tests of the package in a directory have saved schedules.
func HasSchedules(dir string) bool {
	saved, _ := fs.Glob(os.DirFS(dir), "testdata/seedbed/*/*.schedule*") // the pattern is valid
	return len(saved) > 0
}

// withoutSchedules changes the files of an overlay for [ForMachines].
func withoutSchedules(files map[string]string) {
	delete(files, "testing/internal/testdeps/seedbed.go")
	delete(files, "internal/seedbed/loopback/loopback.go")
	delete(files, "internal/seedbed/loopback/segments.go")
	delete(files, "internal/seedbed/loopback/ports.go")
	files["testing/seedbed_machines.go"] = "package testing\n\nfunc init() { seedbedIgnoreSaved = true }\n"
}
