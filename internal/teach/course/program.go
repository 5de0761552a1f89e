package course

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// buildName is the directory into which the solution of a challenge is compiled, unless it is in Go.
const buildName = ".build"

// The extensions of code in other languages than Go.
var (
	scriptExtensions = []string{".py", ".js", ".mjs", ".cjs"}
	cppExtensions    = []string{".cpp", ".cc", ".cxx"}
	otherExtensions  = slices.Concat(scriptExtensions, cppExtensions, []string{".c", ".h", ".hpp", ".rs"})
)

// IsOtherCode reports whether a file with this name is a part of a solution in another language than Go.
func IsOtherCode(name string) bool {
	return name[0] != '.' && (name == "Cargo.toml" || slices.Contains(otherExtensions, filepath.Ext(name)))
}

// IsGenerated reports whether a directory with this name has what a tool has written, and no code of a learner.
func IsGenerated(name string) bool {
	generated := []string{"__pycache__", "__MACOSX", "_artifacts", "repros", "solution", "target", "venv"}
	return name[0] == '.' || slices.Contains(generated, name)
}

// InGo reports whether the solution in a directory is in Go. A skeleton that was left as it is does not count if there
// is code in another language.
func InGo(dir string) bool {
	entries, _ := os.ReadDir(dir) // the go command reports what it can't read
	if !slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return IsOtherCode(e.Name()) }) {
		return true
	}
	paths, _ := codeFiles(dir)
	for _, path := range paths {
		text, _ := os.ReadFile(path)
		isSkeleton := func(c Challenge) bool { return withLF(string(text)) == string(c.skeleton()) }
		isLibrary := filepath.Base(path) == "node.go" && !bytes.Contains(text, []byte("\nfunc main()"))
		if !isLibrary && !slices.ContainsFunc(Challenges(), isSkeleton) {
			return true
		}
	}
	return false
}

// otherFiles returns the code in other languages in a directory and below it.
func otherFiles(dir string) (paths []string) {
	entries, _ := os.ReadDir(dir) // what can't be read is no part of the program
	for _, e := range entries {
		name := e.Name()
		switch {
		case !e.IsDir() && IsOtherCode(name):
			paths = append(paths, filepath.Join(dir, name))
		case e.IsDir() && !IsGenerated(name) && name != "node_modules":
			paths = append(paths, otherFiles(filepath.Join(dir, name))...)
		}
	}
	return paths
}

// Program returns the solution of a challenge in a directory, as the flag --bin of "maelstrom test" takes it. It
// compiles Rust, C and C++.
func Program(ctx context.Context, dir string) (string, error) {
	if InGo(dir) {
		return dir, nil
	}
	if _, err := os.Stat(filepath.Join(dir, "Cargo.toml")); err == nil {
		return buildCrate(ctx, dir)
	}
	mains := mainFiles(dir)
	if len(mains) != 1 {
		return "", fmt.Errorf("which file of %s is the program? Want one that is called main.py, main.js, main.rs, "+
			"main.c or main.cpp", dir)
	}
	var command []string
	extension := filepath.Ext(mains[0])
	switch {
	case slices.Contains(scriptExtensions, extension):
		return filepath.Join(dir, mains[0]), nil
	case extension == ".rs":
		command = []string{"rustc", "-O", "--edition=2021", mains[0]}
	case extension == ".c":
		command = slices.Concat([]string{"cc", "-O2", "-pthread"}, namesWith(dir, ".c"), []string{"-lm"})
	default:
		command = append([]string{"c++", "-O2", "-pthread", "-std=c++20"}, namesWith(dir, cppExtensions...)...)
	}
	if err := os.MkdirAll(filepath.Join(dir, buildName), 0o777); err != nil {
		return "", err
	}
	program := filepath.Join(buildName, "main")
	_, err := compile(ctx, dir, append(command, "-o", program)...)
	return filepath.Join(dir, program), err
}

// entryPoint matches what a program has and a library lacks.
var entryPoint = regexp.MustCompile(`\A#!|__main__|\b(int|fn) main\(`)

// mainFiles returns the files that may be the program: the only one, or those that are called main, or else those that
// look like a program.
func mainFiles(dir string) []string {
	all := namesWith(dir, slices.Concat(scriptExtensions, cppExtensions, []string{".c", ".rs"})...)
	var named, programs []string
	for _, name := range all {
		if len(all) == 1 || name == "./main"+filepath.Ext(name) {
			named = append(named, name)
		}
		text, _ := os.ReadFile(filepath.Join(dir, name)) // what can't be read is no program
		if entryPoint.Match(text) {
			programs = append(programs, name)
		}
	}
	if len(named) > 0 {
		return named
	}
	return programs
}

// namesWith returns the files of a directory that have one of the extensions. Each begins with "./", so that no
// compiler takes it for a flag.
func namesWith(dir string, extensions ...string) (names []string) {
	entries, _ := os.ReadDir(dir) // InGo has read it
	for _, e := range entries {
		if !e.IsDir() && IsOtherCode(e.Name()) && slices.Contains(extensions, filepath.Ext(e.Name())) {
			names = append(names, "./"+e.Name())
		}
	}
	return names
}

// buildCrate builds a package of Cargo, and returns its executable.
func buildCrate(ctx context.Context, dir string) (string, error) {
	messages, err := compile(ctx, dir, "cargo", "build", "--release", "--quiet", "--target-dir", buildName,
		"--message-format=json-render-diagnostics")
	if err != nil {
		return "", err
	}
	var executables []string
	for line := range bytes.Lines(messages) {
		var message struct{ Executable string }
		if json.Unmarshal(line, &message) == nil && message.Executable != "" {
			executables = append(executables, message.Executable)
		}
	}
	if len(executables) != 1 {
		return "", fmt.Errorf("%s has %d binaries: want one", filepath.Join(dir, "Cargo.toml"), len(executables))
	}
	return executables[0], nil
}

// compile runs a compiler in a directory, and returns its standard output.
func compile(ctx context.Context, dir string, command ...string) ([]byte, error) {
	var problems strings.Builder
	compiler := exec.CommandContext(ctx, command[0], command[1:]...)
	compiler.Dir, compiler.Stderr, compiler.WaitDelay = dir, &problems, pipeDelay
	output, err := compiler.Output()
	if err != nil {
		return nil, cmp.Or(ctx.Err(), fmt.Errorf("building %s with %s: %w\n%s", dir, command[0], err, &problems))
	}
	return output, nil
}
