//go:build linux && (amd64 || arm64)

package machine

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path"
	"path/filepath"
	"runtime/debug"
	"runtime/pprof"
	"strings"
	"sync"
	"syscall"

	"seedbed.example/internal/overlay"
)

// restarted is set in the environment of a binary that was built again.
const restarted = "SEEDBED_RESTARTED"

// directory is where the program was started: go test does that in the directory of the package.
var directory, _ = os.Getwd()

// environment is that with which the program was started. The test that needs machines first may have changed it.
var environment = os.Environ()

// restart returns only if it fails.
var restart = sync.OnceValue(func() error {
	info, ok := debug.ReadBuildInfo()
	if !ok || os.Getenv(restarted) != "" {
		return errors.New("the binary was not built with the changed Go runtime: run it with seedbed test")
	}
	fmt.Fprintln(os.Stderr, "seedbed: building this binary again, with a Go runtime for simulated machines")
	toolchain, err := overlay.Prepare(context.Background(), directory)
	if err != nil {
		return err
	}
	binary, err := rebuild(toolchain, info)
	if err != nil {
		return err
	}
	if err := os.Chdir(directory); err != nil {
		return err
	}
	pprof.StopCPUProfile() // its timer would end the other program
	return fmt.Errorf("%s: %w", binary, syscall.Exec(binary, os.Args, append(environment, restarted+"=yes")))
})

// rebuild builds the package of the binary in the current directory, with the same flags.
func rebuild(t *overlay.Toolchain, info *debug.BuildInfo) (binary string, err error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	command, args := "build", []string{info.Path}
	if tested := strings.HasSuffix(info.Path, ".test"); tested {
		command, args = "test", []string{"-c", "."}
	}
	tags, race := "netgo,osusergo", false // not the C library
	for _, s := range info.Settings {
		switch s.Key {
		case "-race", "-msan", "-asan", "-cover", "-gcflags", "-ldflags":
			args = append([]string{s.Key + "=" + s.Value}, args...)
			race = race || s.Key == "-race" || s.Key == "-msan" || s.Key == "-asan" // need C
		case "-tags":
			tags += "," + s.Value
		}
	}
	place := crc32.ChecksumIEEE(fmt.Append(nil, directory, tags, args)) // there may be several copies of a package
	binary = filepath.Join(cache, "seedbed", "binaries", fmt.Sprintf("%08x-%s", place, path.Base(info.Path)))
	args = append([]string{"-tags=" + tags, "-o", binary}, args...)
	build := t.Command(context.Background(), command, args...)
	build.Dir = directory
	if !race { // many packages do without C then, and no machine can call it
		build.Env = append(build.Env, "CGO_ENABLED=0")
	}
	output, err := build.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("go %s: %w\n%s", command, err, output)
	}
	return binary, nil
}
