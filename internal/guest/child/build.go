//go:build linux && (amd64 || arm64)

package child

import (
	"cmp"
	"context"
	"debug/buildinfo"
	"debug/elf"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"

	"seedbed.example/internal/guest/gobuild"
	"seedbed.example/internal/guest/machine"
	"seedbed.example/internal/guest/overlay"
)

// A Source is a main package and how it is built: see sim.Command.
type Source struct {
	Package, Dir, Tags, LDFlags string
	Race                        bool // use the race detector even if the test does not
}

// A Binary is a program that was built to run as a child.
type Binary struct {
	Build
	Name string // that go build gives it

	path           string
	file           *os.File
	reusable       bool      // its processes can have several lives
	variables      []uintptr // see findVariables
	coverDirectory string    // "" if it has no coverage counters
	tracker        tracker   // of its assertions
}

// defaultTags keep the C library out of packages net and os/user, and enable the assertions of the Antithesis SDK in its
// versions that are off by default.
const defaultTags = overlay.MachineTags + ",enable_antithesis_sdk"

// A test may change its directory and environment before it needs a program.
var (
	firstDirectory, _ = os.Getwd()
	firstEnvironment  = os.Environ()
)

var built struct {
	sync.Mutex
	binaries map[buildKey]*Binary
}

type buildKey struct {
	Source
	debug bool
}

// Build returns the binary of a source. It runs the go command once in each process.
func (r *Run) Build(ctx context.Context, s Source) (*Binary, error) {
	built.Lock()
	defer built.Unlock()
	key := buildKey{s, r.Debug != ""}
	b := built.binaries[key]
	if b == nil {
		var err error
		if b, err = build(ctx, key); err != nil {
			return nil, err
		}
		if built.binaries == nil {
			built.binaries = make(map[buildKey]*Binary)
		}
		built.binaries[key] = b
	}
	r.add(b.Build)
	return b, nil
}

// A builder runs the go command for a program.
type builder struct {
	gobuild.Builder
	ctx context.Context
}

func build(ctx context.Context, key buildKey) (*Binary, error) {
	if key.Package == "" || strings.HasPrefix(key.Package, "-") {
		return nil, fmt.Errorf(`Command.Package is %q: want a main package, such as "./cmd/server"`, key.Package)
	}
	b, err := newBuilder(ctx, key.Dir)
	if err != nil {
		return nil, err
	}
	target, version, released := strings.Cut(key.Package, "@")
	if released {
		if err := b.useRelease(target, version, key.Dir); err != nil {
			return nil, err
		}
	}
	tags := strings.Join(strings.FieldsFunc(defaultTags+","+key.Tags, func(c rune) bool { return c == ',' || c == ' ' }), ",")
	binary := &Binary{coverDirectory: coverDirectory()}
	if binary.Package, binary.Sources, err = b.readSources(target, tags); err != nil {
		return nil, err
	}
	binary.Name = executableName(binary.Package)
	flags, err := b.testFlags(binary)
	if err != nil {
		return nil, err
	}
	if key.Race && !slices.Contains(flags, "-race") {
		flags = append(flags, "-race")
	}
	binary.Flags = strings.Join(append(slices.Clip(flags), "-tags="+tags), " ")
	if key.LDFlags != "" {
		binary.Flags += fmt.Sprintf(" -ldflags=%q", key.LDFlags)
	}
	// The symbols say where the package variables are, and their addresses must be fixed.
	flags = append(flags, "-buildvcs=false", "-buildmode=exe", fmt.Sprintf("-ldflags=%s -s=false -w=%v", key.LDFlags, !key.debug))
	if !key.debug {
		flags = append(flags, overlay.NoDebugInformation)
	}
	flags = append(flags, "-tags="+tags)
	binary.file, err = b.link(gobuild.Target{Name: binary.Name, About: target, Packages: []string{target}, Flags: flags})
	if err != nil {
		return nil, err
	}
	binary.path = binary.file.Name()
	if err := binary.read(); err != nil {
		return nil, fmt.Errorf("%s: %w", binary.path, err)
	}
	return binary, nil
}

func newBuilder(ctx context.Context, directory string) (b *builder, err error) {
	b = &builder{ctx: ctx, Builder: gobuild.Builder{Dir: directory}}
	if !filepath.IsAbs(directory) {
		b.Dir = filepath.Join(firstDirectory, directory)
	}
	if info, err := os.Stat(b.Dir); err != nil || !info.IsDir() {
		return nil, fmt.Errorf("Command.Dir: %s is no directory: want one with the sources of a module", b.Dir)
	}
	b.Toolchain, err = overlay.ForMachines(ctx, b.Dir, append(slices.Clip(firstEnvironment), "PWD="+b.Dir))
	return b, err
}

// run runs the go command without the overlay, and returns its output.
func (b *builder) run(directory string, args ...string) (string, error) {
	return b.In(directory).Go(b.ctx, args...)
}

// executableName returns the last element of an import path that is no major version.
func executableName(importPath string) string {
	if dir, name := path.Split(importPath); dir != "" && regexp.MustCompile(`^v\d+$`).MatchString(name) {
		return path.Base(dir)
	}
	return path.Base(importPath)
}

// testFlags returns the flags with which a program is instrumented like the test.
func (b *builder) testFlags(binary *Binary) (flags []string, err error) {
	if info, ok := debug.ReadBuildInfo(); ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		flags = append(flags, "-race")
	}
	if binary.coverDirectory == "" {
		return flags, nil
	}
	flags = append(flags, "-covermode="+testing.CoverMode())
	if patterns, directory := machine.CoverPatterns(); patterns != nil {
		for i, pattern := range patterns {
			if pattern == "." || strings.HasPrefix(pattern, "./") || strings.HasPrefix(pattern, "..") {
				listed, err := b.run(directory, "list", "-e", "-find", pattern) // the build runs in another directory
				if err != nil {
					return nil, err
				}
				patterns[i] = strings.ReplaceAll(listed, "\n", ",")
			}
		}
		flags = append(flags, "-coverpkg="+strings.Join(patterns, ","))
	}
	return flags, nil
}

// link builds a binary, without cgo if it can, and opens it.
func (b *builder) link(t gobuild.Target) (*os.File, error) {
	withCgo := b.With("CGO_ENABLED=1")
	if slices.Contains(t.Flags, "-race") {
		return withCgo.Build(b.ctx, t)
	}
	// Many packages do without C if they must. Others only link it, as old versions of the Antithesis SDK do.
	file, err := b.With("CGO_ENABLED=0").Build(b.ctx, t)
	if err == nil || overlay.Killed(err) {
		return file, err
	}
	if file, err := withCgo.Build(b.ctx, t); err == nil {
		return file, nil
	}
	if strings.Contains(err.Error(), "antithesis-sdk-go") {
		err = fmt.Errorf("%w\nThe Antithesis SDK before v0.5.0 needs a C compiler: install one, or upgrade it", err)
	}
	return nil, err
}

// read reads what a binary says about itself.
func (b *Binary) read() error {
	info, err := buildinfo.Read(b.file)
	if err != nil {
		return err
	}
	b.Go = info.GoVersion
	if info.Main.Sum != "" {
		b.Version = info.Main.Version
	}
	var modules []string
	for _, m := range info.Deps {
		modules = append(modules, m.Path+"@"+cmp.Or(m.Replace, m).Version)
	}
	b.Modules = strings.Join(modules, " ")
	f, err := elf.NewFile(b.file)
	if err != nil {
		return err
	}
	if b.tracker, err = findTracker(f, info); err != nil {
		return err
	}
	// The state of C code, such as the race detector, can't be put back.
	if b.reusable = !slices.Contains(info.Settings, debug.BuildSetting{Key: "CGO_ENABLED", Value: "1"}); b.reusable {
		b.variables, err = findVariables(f)
	}
	return err
}
