//go:build linux && (amd64 || arm64)

package machine

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"path"
	"path/filepath"
	"runtime/debug"
	"runtime/pprof"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"seedbed.example/internal/base/cachedir"
	"seedbed.example/internal/base/console"
	"seedbed.example/internal/base/goflags"
	"seedbed.example/internal/base/testinputs"
	"seedbed.example/internal/realcode/gobuild"
	"seedbed.example/internal/realcode/overlay"
)

// restart builds this binary again, with what it lacks, and runs that. It returns only if it fails.
func restart(lacks string) error {
	return fmt.Errorf("this binary lacks %s for them, and can't be built again: %w", lacks, replace(lacks))
}

func replace(lacks string) error {
	start, err := readStart()
	if err != nil {
		return err
	}
	cache, err := overlay.Cache(start.environment)
	if err != nil {
		return err
	}
	binaries := filepath.Join(cache, cachedir.Binaries)
	if real, err := filepath.EvalSymlinks(binaries); err == nil && real == filepath.Dir(start.executable) {
		return errors.New("it is the result of such a build: remove the flags that prevent it from GOFLAGS and -ldflags")
	}
	var binary string
	err = interruptibly(func(ctx context.Context) error {
		fmt.Fprintf(console.Real(os.Stderr), "seedbed: building this binary again, with %s for simulated machines\n", lacks)
		b, err := newBuild(ctx, start)
		if err == nil {
			binary, err = b.forMachines()
		}
		return err
	})
	if err != nil {
		return err
	}
	if err := os.Chdir(start.directory); err != nil {
		return err
	}
	pprof.StopCPUProfile() // its timer would end the other program
	return fmt.Errorf("%s: %w", binary, syscall.Exec(binary, start.args, start.environment))
}

// interruptibly calls f, and ends the process if it gets SIGINT or SIGTERM meanwhile. The program may handle those
// itself, but the binary that takes its place would know nothing of that.
func interruptibly(f func(context.Context) error) error {
	signals := make(chan os.Signal, 1)
	for _, s := range []os.Signal{syscall.SIGINT, syscall.SIGTERM} {
		if !signal.Ignored(s) {
			signal.Notify(signals, s)
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	done := make(chan error, 1)
	go func() { done <- f(ctx) }()
	var err error
	var got os.Signal
	select {
	case err = <-done:
		if signal.Stop(signals); len(signals) == 0 {
			return err
		}
		got = <-signals
	case got = <-signals:
		cancel()
		select {
		case <-done:
		case <-time.After(time.Second): // a compiler still has the output open
		}
	}
	fmt.Fprintln(console.Real(os.Stderr), "seedbed: interrupted while building")
	os.Exit(128 + int(got.(syscall.Signal)))
	return nil
}

// A build is how the go command has built this binary.
type build struct {
	gobuild.Builder
	ctx      context.Context
	original *binaryFile
	flags    []string // each as -name=value, without -tags
	targets  []string // a package, or its files
	fresh    bool     // the go command that built it is running it, so the sources are those of the binary
}

func newBuild(ctx context.Context, s *start) (*build, error) {
	original, err := readBinary("/proc/self/exe")
	if err != nil {
		return nil, err
	}
	b := &build{ctx: ctx, original: original, Builder: gobuild.Builder{Dir: s.directory}, fresh: s.command != nil}
	b.flags, b.Env = recordedSettings(original.info)
	if mode := testing.CoverMode(); mode != "" {
		b.flags = append(b.flags, "-covermode="+mode)
	}
	b.targets = []string{original.packagePath(testing.Testing())}
	var given, files []string
	if b.fresh {
		b.Dir = s.command.directory
		given, files = parseCommand(s.command.args)
	}
	if b.targets[0] == "command-line-arguments" {
		if b.targets = files; len(files) == 0 {
			return nil, errors.New("it was built from a list of files, which it does not record: build its package")
		}
	}
	env := append(slices.Clip(s.environment), "PWD="+b.Dir)
	prepare := overlay.ForMachines
	changed, _ := greetRuntime() // by the test command, unless this is a first build
	if !overlay.IsFirstBuild(original.info) && (changed || overlay.HasSchedules(s.directory)) {
		prepare = overlay.PrepareWith
	}
	if b.Toolchain, err = prepare(ctx, b.Dir, env); err != nil {
		return nil, err
	}
	b.flags = slices.Concat(buildFlags(goflags.Words(b.Toolchain.Flags)), b.flags, given)
	if file := goflags.Last(b.flags, "-overlay"); file != "" && !isOurOverlay(b.Dir, file) {
		return nil, fmt.Errorf("the flag -overlay is needed for the changed runtime: build without -overlay=%s", file)
	}
	b.flags = slices.DeleteFunc(b.flags, func(flag string) bool { return strings.HasPrefix(flag, "-overlay=") })
	return b, nil
}

// isOurOverlay reports whether a file for the flag -overlay is one of package overlay, of any release.
func isOurOverlay(directory, file string) bool {
	if !filepath.IsAbs(file) {
		file = filepath.Join(directory, file)
	}
	_, err := os.Stat(filepath.Join(filepath.Dir(file), "runtime", "seedbed.go"))
	return err == nil
}

// forMachines builds a binary for machines, and makes sure that it is the same program or test.
func (b *build) forMachines() (binary string, err error) {
	tags := slices.DeleteFunc(strings.Split(overlay.MachineTags+","+b.original.setting("-tags"), ","),
		func(tag string) bool { return tag == "" || tag == overlay.FirstBuildTag })
	flags := b.flags
	if !b.original.debuggable {
		flags = slices.Concat([]string{overlay.NoDebugInformation, "-ldflags=-w"}, flags)
	}
	flags = append(withSymbols(flags), "-tags="+strings.Join(tags, ","))
	if b.original.setting("-buildmode") == "pie" {
		flags = append(flags, "-buildmode=exe")
	}
	target := b.target(flags)
	if !b.fresh {
		if err := b.checkSources(fmt.Sprintf("%s.%d", b.Path(target), os.Getpid())); err != nil {
			return "", err
		}
	}
	// No machine can call C, and many packages do without it if cgo is off. So cgo stays only if the binary needs it.
	if b.original.setting("CGO_ENABLED") == "1" && !isSanitized(b.original.info) {
		binary, err := b.rebuild(b.With("CGO_ENABLED=0"), target)
		if err == nil || overlay.Killed(err) {
			return binary, err
		}
	}
	return b.rebuild(b.Builder, target)
}

// target describes this binary with other flags.
func (b *build) target(flags []string) gobuild.Target {
	name := path.Base(b.original.info.Path)
	if testing.Testing() && !strings.HasSuffix(name, ".test") {
		name += ".test" // the test of a package main has the same path as its program
	}
	return gobuild.Target{Name: name, About: "this binary", Test: testing.Testing(), Packages: b.targets, Flags: flags}
}

// rebuild builds a binary, and makes sure that it is the same program or test.
func (b *build) rebuild(builder gobuild.Builder, t gobuild.Target) (binary string, err error) {
	file, err := builder.Build(b.ctx, t)
	if err != nil {
		return "", err
	}
	defer file.Close()
	rebuilt, err := readBinary(file.Name())
	if err != nil {
		return "", err
	}
	// With its tags and without cgo it may have sources that go test has not compiled into this one.
	inputs, err := builder.Inputs(b.ctx, t)
	if err != nil {
		return "", err
	}
	if err := testinputs.PassOn(inputs); err != nil {
		return "", err
	}
	return file.Name(), b.original.checkRebuilt(rebuilt)
}

// checkSources makes sure that the sources and flags at hand give this binary, by building it once more in a
// temporary file. It may have been built long ago, or elsewhere.
func (b *build) checkSources(temporary string) error {
	const advice = "Build it again and run it in its module, or use seedbed test -c, whose binary runs anywhere"
	defer os.Remove(temporary)
	flags := append(slices.Clip(b.flags), "-tags="+b.original.setting("-tags"))
	if changed, _ := greetRuntime(); !changed {
		flags = append(flags, "-overlay=")
	}
	if err := b.BuildAs(b.ctx, b.target(flags), temporary); err != nil {
		return fmt.Errorf("%w\n%s", err, advice)
	}
	twin, err := readBinary(temporary)
	if err != nil {
		return err
	}
	if !b.original.sameSources(twin) {
		return fmt.Errorf("the sources of %s, as seen from %s, or the flags of the go command give another binary. %s",
			b.targets[0], b.Dir, advice)
	}
	return nil
}

// recordedSettings returns the flags and variables of the go command that a binary records.
func recordedSettings(info *debug.BuildInfo) (flags, env []string) {
	for _, s := range info.Settings {
		switch setting := s.Key + "=" + s.Value; {
		case setting == "-buildmode=exe", s.Key == "-pgo": // also recorded where they were not given
		case strings.HasPrefix(s.Key, "-"):
			flags = append(flags, buildFlags([]string{setting})...)
		case s.Key == strings.ToUpper(s.Key):
			env = append(env, setting)
		}
	}
	return flags, env
}
