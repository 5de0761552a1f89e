//go:build linux && (amd64 || arm64)

package machine

import (
	"bytes"
	"debug/buildinfo"
	"debug/elf"
	"debug/gosym"
	"fmt"
	"path"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"

	"seedbed.example/internal/base/module"
	"seedbed.example/internal/realcode/overlay"
)

// A binaryFile is what a Go binary says about itself, even without symbols.
type binaryFile struct {
	info      *debug.BuildInfo
	id        []byte // its build ID, a hash of all that it was built from
	lineTable []byte
	tests     []string // the functions that package testing runs, with their packages

	debuggable bool // it has debug information
}

func readBinary(name string) (*binaryFile, error) {
	info, err := buildinfo.ReadFile(name)
	if err != nil {
		return nil, err
	}
	file, err := elf.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	b := &binaryFile{info: info, debuggable: file.Section(".debug_info") != nil}
	for section, data := range map[string]*[]byte{".note.go.buildid": &b.id, ".gopclntab": &b.lineTable} {
		if s := file.Section(section); s != nil {
			if *data, err = s.Data(); err != nil {
				return nil, fmt.Errorf("%s: %w", name, err)
			}
		}
	}
	table, err := gosym.NewTable(nil, gosym.NewLineTable(b.lineTable, 0))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	testFunction := regexp.MustCompile(`^[^.]*\.(Test|Example|Fuzz|Benchmark)[^.\[]*$`)
	for _, f := range table.Funcs {
		if testFunction.MatchString(path.Base(f.Name)) {
			if source, _, _ := table.PCToLine(f.Entry); strings.HasSuffix(source, "_test.go") {
				b.tests = append(b.tests, f.Name)
			}
		}
	}
	return b, nil
}

// setting returns a setting of the build, "" if it is not recorded.
func (b *binaryFile) setting(key string) string { return module.Setting(b.info, key) }

// isSanitized reports whether a binary has a sanitizer, which needs cgo.
func isSanitized(info *debug.BuildInfo) bool {
	return module.Setting(info, "-race")+module.Setting(info, "-msan")+module.Setting(info, "-asan") != ""
}

// mayDoWithoutC reports whether this binary has C code although no build without it has been tried.
func mayDoWithoutC(executable *elf.File) bool {
	info, ok := debug.ReadBuildInfo()
	if !ok || !overlay.IsFirstBuild(info) || isSanitized(info) {
		return false
	}
	symbols, _ := executable.Symbols()
	return slices.ContainsFunc(symbols, func(s elf.Symbol) bool { return s.Name == "x_cgo_init" })
}

// packagePath returns the import path of the package that the binary runs or tests. The go command adds ".test" to
// the path of a test, but not always to that of a package main, whose own path may end so.
func (b *binaryFile) packagePath(test bool) string {
	dir, name := path.Split(b.info.Path)
	name = dir + strings.ReplaceAll(name, ".", "%2e") // as in names of functions
	own := func(f string) bool { return strings.HasPrefix(f, name+".") || strings.HasPrefix(f, name+"_test.") }
	if !test || slices.ContainsFunc(b.tests, own) {
		return b.info.Path
	}
	return strings.TrimSuffix(b.info.Path, ".test")
}

// sameSources reports whether two binaries were built from the same sources with the same flags.
func (b *binaryFile) sameSources(other *binaryFile) bool {
	stamp := func(b *binaryFile) string {
		return b.setting("vcs.revision") + b.setting("vcs.modified") + b.info.Main.Version
	}
	if stamp(b) == stamp(other) && bytes.Contains(b.id, []byte("/")) { // -ldflags can set any ID
		return bytes.Equal(b.id, other.id)
	}
	// The ID depends on the state of the repository, which even the binary itself changes. The line table has the
	// name, size and lines of each function.
	return bytes.Equal(b.lineTable, other.lineTable)
}

// checkRebuilt returns an error unless a binary for machines is the same program or test.
func (b *binaryFile) checkRebuilt(rebuilt *binaryFile) error {
	if was, is := b.info, rebuilt.info; was.Path != is.Path || was.GoVersion != is.GoVersion {
		return fmt.Errorf("it is %s of %s, and the go command builds %s of %s",
			was.Path, was.GoVersion, is.Path, is.GoVersion)
	}
	for _, test := range b.tests {
		if !slices.Contains(rebuilt.tests, test) {
			return fmt.Errorf("%s would be left out", test)
		}
	}
	return nil
}
