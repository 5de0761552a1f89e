//go:build linux && (amd64 || arm64)

//seedbed:allow it looks for programs of the computer

package native

import (
	"context"
	"crypto/sha256"
	"debug/buildinfo"
	"debug/elf"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"seedbed.example/internal/base/testinputs"
)

// A Request names a program.
type Request struct {
	Executable string   // a path, or a name to look for in the PATH
	Dir        string   // in which a relative path begins; it is absolute
	PATH       string   // of the test
	Env        []string // of the program, which may name directories with its libraries and modules
}

// A Program is an executable or a script of this computer.
type Program struct {
	Path        string   // absolute
	Interpreter string   // "" unless it is a script
	Command     []string // its first arguments, of which the very first is the executable to load
	Libraries   []string // that the dynamic loader links at its start, with the loader itself
	Files       *Installation

	// Obstacle says why it can't be loaded, as the rest of a sentence about it. It is "" if nothing is known.
	Obstacle string
}

// An obstacle is an error that becomes a [Program.Obstacle].
type obstacle string

func (o obstacle) Error() string { return string(o) }

func obstaclef(format string, args ...any) error { return obstacle(fmt.Sprintf(format, args...)) }

// Find returns the program of a request. It is an error if there is no such file, but not if that can't be simulated.
func Find(ctx context.Context, r Request) (*Program, error) {
	path, err := r.locate()
	if err != nil {
		return nil, err
	}
	p := &Program{Path: path, Command: []string{path}}
	err = p.inspect(ctx, r)
	if o, ok := errors.AsType[obstacle](err); ok {
		p.Obstacle, err = string(o), nil
	}
	p.Files = installationOf(p, r.Env)
	return p, err
}

func (r Request) locate() (string, error) {
	if !strings.Contains(r.Executable, "/") {
		path := lookPath(r.Executable, r.PATH)
		if path == "" {
			return "", fmt.Errorf("%s is not in the PATH: install it, or give its path, such as ./%[1]s", r.Executable)
		}
		return path, nil
	}
	path := filepath.Clean(r.Executable)
	if !filepath.IsAbs(path) {
		path = filepath.Join(r.Dir, path)
	}
	info, err := os.Stat(path)
	if err != nil {
		return "", err
	}
	if !info.Mode().IsRegular() {
		return "", fmt.Errorf("%s is no regular file: want an executable or a script", path)
	}
	return path, nil
}

// lookPath returns the executable with a name in a list of directories, or "".
func lookPath(name, directories string) string {
	for _, dir := range filepath.SplitList(directories) {
		testinputs.Files(filepath.Join(dir, name)) // it may be installed there later
		if path, err := exec.LookPath(filepath.Join(dir, name)); err == nil && filepath.IsAbs(dir) {
			return path
		}
	}
	return ""
}

// inspect finds the interpreter and the libraries.
func (p *Program) inspect(ctx context.Context, r Request) error {
	if runtime.GOARCH != "amd64" {
		return obstaclef("is not written in Go, and such programs run only on linux/amd64")
	}
	head, err := readHead(p.Path)
	if err != nil {
		return err
	}
	switch {
	case isELF(head):
	case questionFor(p.Path) != nil:
		p.Path, err = behindShim(ctx, p.Path, r.Dir)
		if err != nil {
			return err
		}
		p.Command = []string{p.Path}
	default:
		interpreter, err := interpreterOf(ctx, p.Path, head, r.PATH)
		if err != nil {
			return err
		}
		p.Interpreter, p.Command = interpreter[0], append(interpreter, p.Path)
	}
	loader, err := loaderOf(p.Command[0])
	if err != nil || loader == "" {
		return err
	}
	p.Libraries, err = librariesOf(ctx, loader, p.Command[0], r.Env)
	return err
}

// readHead returns as much of a file as Linux reads to decide how to run it.
func readHead(path string) (string, error) {
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	head, err := io.ReadAll(io.LimitReader(f, 256))
	return string(head), err
}

func isELF(head string) bool { return strings.HasPrefix(head, elf.ELFMAG) }

// sanitizers are the symbols of those that keep a shadow of all memory.
var sanitizers = []string{"__asan_init", "__msan_init", "__tsan_init"}

// loaderOf checks an executable, and returns its dynamic loader, or "" if it is linked statically.
func loaderOf(path string) (string, error) {
	f, err := elf.Open(path)
	if err != nil {
		return "", obstaclef("can't be loaded, since %s is no valid executable: %v", path, err)
	}
	defer f.Close()
	if f.Machine != elf.EM_X86_64 || f.Class != elf.ELFCLASS64 {
		return "", obstaclef("can't be loaded, since %s is for another processor, %v", path, f.Machine)
	}
	if f.Type != elf.ET_EXEC && f.Type != elf.ET_DYN || f.Entry == 0 {
		return "", obstaclef("can't be loaded, since %s is a library or an object file", path)
	}
	if info, err := buildinfo.ReadFile(path); err == nil {
		return "", obstaclef("can't be loaded, since %s is a Go binary: name its package, %s, in Command.Package",
			path, info.Path)
	}
	if filepath.Base(resolved(path)) == "java" {
		return "", obstaclef("can't be loaded, since it needs the Java virtual machine")
	}

	symbols, _ := f.DynamicSymbols() // a static executable has none
	if slices.ContainsFunc(symbols, func(s elf.Symbol) bool { return slices.Contains(sanitizers, s.Name) }) {
		return "", obstaclef("can't be loaded, since it has a sanitizer, which needs the addresses of the simulation")
	}

	i := slices.IndexFunc(f.Progs, func(p *elf.Prog) bool { return p.Type == elf.PT_INTERP })
	if i < 0 {
		return "", nil
	}
	name, _ := io.ReadAll(f.Progs[i].Open()) // a part of the name is not found below
	loader := strings.TrimRight(string(name), "\x00")
	if _, err := os.Stat(loader); err != nil {
		return "", obstaclef("can't be loaded, since its dynamic loader %s is not installed", loader)
	}
	return loader, nil
}

// librariesOf asks the dynamic loader, as ldd does. That runs no code of the program.
func librariesOf(ctx context.Context, loader, executable string, env []string) (paths []string, err error) {
	list := exec.CommandContext(ctx, loader, "--list", resolved(executable))
	list.Env = append([]string{}, env...) // nil would be the test's
	output, err := list.CombinedOutput()
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	if err != nil {
		return nil, obstaclef("can't be loaded: %s (%v)", strings.TrimSpace(string(output)), err)
	}
	for line := range strings.Lines(string(output)) {
		// A line is "name => path (address)", or has only the path.
		if _, path, ok := strings.Cut(line, " => "); ok {
			line = path
		}
		path, _, _ := strings.Cut(strings.TrimSpace(line), " (0x")
		if filepath.IsAbs(path) {
			paths = append(paths, filepath.Clean(path))
		}
	}
	return paths, nil
}

// resolved returns a path without symbolic links, or else the same one.
func resolved(path string) string {
	if real, err := filepath.EvalSymlinks(path); err == nil {
		return real
	}
	return path
}

// Executable returns the file that is loaded, as /proc/self/exe names it.
func (p *Program) Executable() string { return resolved(p.Command[0]) }

// Hash returns a hash of the contents of a file.
func Hash(path string) (string, error) {
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	hash := sha256.New()
	_, err = io.Copy(hash, f)
	return fmt.Sprintf("%.8x", hash.Sum(nil)), err
}
