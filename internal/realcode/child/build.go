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

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/base/variables"
	"seedbed.example/internal/realcode/gobuild"
	"seedbed.example/internal/realcode/machine"
	"seedbed.example/internal/realcode/native"
	"seedbed.example/internal/realcode/overlay"
	"seedbed.example/internal/realcode/releases"
	"seedbed.example/internal/run/guests"
)

// A Source is a main package and how it is built, or a native program: see sim.Command.
type Source struct {
	Package, Dir, Tags, LDFlags, CGOEnabled string
	Race                                    bool // use the race detector even if the test does not

	Executable  string
	SearchPaths string // the result of native.SearchPaths, joined by zero bytes
}

// A Binary is a program that was built to run as a child.
type Binary struct {
	guests.Build
	Name   string          // that go build gives it, or the path of a native program
	Native *native.Program // nil for a Go program; otherwise the file is the stub

	// LeftOut says which C code of the program is not in the binary and why, as the rest of a sentence about it. It is ""
	// if there is none, or if the source has asked for that.
	LeftOut string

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
	builders map[Source]*builder
	binaries map[buildKey]*Binary
}

type buildKey struct {
	Source
	debug    bool
	withoutC string // see surroundings.Processes.WithoutC
}

// Build returns the binary of a source. It runs the go command once in each process.
func (r *Run) Build(ctx context.Context, s Source) (*Binary, error) {
	built.Lock()
	defer built.Unlock()
	if built.binaries == nil {
		built.builders, built.binaries = make(map[Source]*builder), make(map[buildKey]*Binary)
	}
	key := buildKey{Source: s, debug: r.Debug != ""}
	build := func() (*Binary, error) { return findNative(ctx, s) }
	if s.Executable == "" {
		b, err := builderOf(ctx, s)
		if err != nil {
			return nil, err
		}
		if len(b.sources.withC) > 0 {
			key.withoutC = r.WithoutC[b.sources.importPath]
		}
		build = func() (*Binary, error) { return b.build(key) }
	}

	if built.binaries[key] == nil {
		binary, err := build()
		if err != nil {
			return nil, err
		}
		built.binaries[key] = binary
	}
	r.add(built.binaries[key].Build)
	return built.binaries[key], nil
}

// A builder runs the go command for a program.
type builder struct {
	gobuild.Builder
	ctx context.Context // of the run that uses it now

	target, tags string
	sources      sources
}

// builderOf returns the builder of a source, which has listed its packages.
func builderOf(ctx context.Context, s Source) (*builder, error) {
	if built.builders[s] != nil {
		built.builders[s].ctx = ctx
		return built.builders[s], nil
	}
	if s.Package == "" || strings.HasPrefix(s.Package, "-") {
		return nil, fmt.Errorf(`Command.Package is %q: want a main package, such as "./cmd/server"`, s.Package)
	}
	b, err := newBuilder(ctx, s.Dir)
	if err != nil {
		return nil, err
	}
	target, version, released := strings.Cut(s.Package, "@")
	if released {
		if err := b.useRelease(target, version, s.Dir); err != nil {
			return nil, err
		}
	}
	b.target = target
	b.tags = strings.Join(strings.FieldsFunc(defaultTags+","+s.Tags, func(c rune) bool { return c == ',' || c == ' ' }), ",")
	b.sources, err = b.readSources()
	if err == nil && released {
		err = releases.Checksum(b.Dir).Save() // go list may have completed the files
	}
	if err != nil {
		return nil, err
	}
	built.builders[s] = b
	return b, nil
}

func (b *builder) build(key buildKey) (*Binary, error) {
	target, tags := b.target, b.tags
	binary := &Binary{Build: guests.Build{Package: b.sources.importPath, Sources: b.sources.hash}, coverDirectory: coverDirectory()}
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
	about := target
	if target == "." { // in Command.Dir
		about = binary.Package
	}
	err = b.link(binary, key, gobuild.Target{Name: binary.Name, About: about, Packages: []string{target}, Flags: flags})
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
		if firstSetting(variables.HostDir) != "" {
			return nil, fmt.Errorf("Command.Dir: %s is no directory in the container: if your computer has it, "+
				"share it with the flag -container-dir", b.Dir)
		}
		return nil, fmt.Errorf("Command.Dir: %s is no directory: want one with the sources of a module", b.Dir)
	}
	b.Toolchain, err = overlay.ForMachines(ctx, b.Dir, append(slices.Clip(firstEnvironment), "PWD="+b.Dir))
	return b, err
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
	if module.Setting(module.Info(), "-race") == "true" {
		flags = append(flags, "-race")
	}
	if binary.coverDirectory == "" {
		return flags, nil
	}
	flags = append(flags, "-covermode="+testing.CoverMode())
	if patterns, directory := machine.CoverPatterns(); patterns != nil {
		for i, pattern := range patterns {
			if pattern == "." || strings.HasPrefix(pattern, "./") || strings.HasPrefix(pattern, "..") {
				listed, err := b.Go().In(directory).Output(b.ctx, "list", "-e", "-find", pattern) // the build runs elsewhere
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
