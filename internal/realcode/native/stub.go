//go:build linux && (amd64 || arm64)

//seedbed:allow it compiles the stub

package native

import (
	"cmp"
	"context"
	"embed"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/base/cachedir"
)

//go:embed stub
var stubFiles embed.FS

// stubFlags make an executable without a C library, which leaves the usual addresses to the program. The stub must not
// use the program's thread-local storage, as a stack protector would, nor its floating-point registers.
//
// They are in a file, so that .ci/lint-c has the same ones. Only that script makes warnings errors, since each new
// compiler has new warnings.
//
//go:embed stub/compile_flags.txt
var stubFlags string

// Stub opens the stub in a cache directory, and compiles it first if it is missing or damaged.
// The compiler is "" for cc.
func Stub(ctx context.Context, cache, compiler string) (*os.File, error) {
	sources, _ := fs.Sub(stubFiles, "stub") // the files are embedded, so nothing about them can fail
	names, _ := fs.Glob(sources, "*")
	compiler = cmp.Or(strings.TrimSpace(compiler), "cc")
	version := crc32.NewIEEE()
	fmt.Fprintln(version, compiler, names)
	for _, name := range names {
		text, _ := fs.ReadFile(sources, name)
		version.Write(text)
	}

	cachedir.Use(cache)
	path := filepath.Join(cache, cachedir.Binaries, fmt.Sprintf("%08x-stub", version.Sum32()))
	unlock, err := cachedir.LockBinary(ctx, path)
	if err != nil {
		return nil, err
	}
	defer unlock()
	checksum := cachedir.BinaryChecksum(path)
	if checksum.Matches() {
		return os.Open(path)
	}
	if err := compile(ctx, compiler, sources, path); err != nil {
		return nil, err
	}
	if err := checksum.Save(); err != nil {
		return nil, err
	}
	return os.Open(path)
}

// compile makes the stub under another name first, so that an interrupted compiler leaves no half of it.
func compile(ctx context.Context, compiler string, sources fs.FS, path string) error {
	command := strings.Fields(compiler)
	if _, err := exec.LookPath(command[0]); err != nil {
		return fmt.Errorf(`native programs need a C compiler: install one, for example with "apt-get install gcc libc6-dev", `+
			"or name it in CC: %w", err)
	}
	dir, err := os.MkdirTemp("", "seedbed-stub-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if err := os.CopyFS(dir, sources); err != nil {
		return err
	}

	partial := path + ".new"
	names, _ := fs.Glob(sources, "*.[cS]")
	args := slices.Concat(command[1:], strings.Fields(stubFlags), names, []string{"-o", partial})
	cc := exec.CommandContext(ctx, command[0], args...)
	cc.Dir = dir
	if output, err := cc.CombinedOutput(); err != nil {
		return fmt.Errorf("compiling the stub for native programs with %s: %w\n%s", compiler, err, output)
	}
	return os.Rename(partial, path)
}
