//seedbed:allow it runs the C compiler

package pgserver

import (
	"embed"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
)

//go:embed shim
var shim embed.FS

// compileFlags are in a file, so that .ci/lint-c has the same ones.
//
//go:embed shim/compile_flags.txt
var compileFlags string

// findCompiler returns the command of a C compiler.
func findCompiler() ([]string, error) {
	candidates := [][]string{{"cc"}, {"gcc"}, {"clang"}}
	if chosen := strings.Fields(os.Getenv("CC")); len(chosen) > 0 {
		candidates = [][]string{chosen}
	}
	for _, command := range candidates {
		if _, err := exec.LookPath(command[0]); err == nil {
			return command, nil
		}
	}
	return nil, fmt.Errorf("the C compiler %s is missing. It builds the small library that gives PostgreSQL the "+
		`virtual clock. Install one, for example with "apt-get install gcc libc6-dev", or name it in CC`, candidates[0][0])
}

// compileShim puts the sources of all libraries into the home, and builds the one for the server.
func (s *Server) compileShim() error {
	if strings.ContainsAny(s.home.dir, " :") {
		return fmt.Errorf("the temporary directory %q has a space or colon, which LD_PRELOAD can't: set TMPDIR to another",
			tempDir())
	}
	if err := os.CopyFS(s.home.dir, shim); err != nil {
		return err
	}
	return s.compile("shim/shim.c", s.home.path("shim.so"))
}

// compile builds a library from a source in the home.
func (s *Server) compile(source, library string) error {
	args := slices.Concat(s.compiler[1:], []string{s.home.path(source), "-o", library}, strings.Fields(compileFlags))
	cc := s.home.command(s.ctx, false, s.compiler[0], args...)
	cc.Env = append(os.Environ(), "TMPDIR="+s.home.dir, "LC_ALL=C") // compileError reads English
	if err := s.home.run(cc); err != nil {
		return compileError(err)
	}
	return os.Chmod(library, 0o755)
}

// compileError adds what to do to an error that has the output of the compiler.
func compileError(err error) error {
	// These are the words of gcc and of clang.
	missing := regexp.MustCompile(`([\w/.-]+\.h)(: No such file or directory|' file not found)`).FindStringSubmatch(err.Error())
	if missing != nil {
		return fmt.Errorf("the C compiler lacks %s. It needs the headers of libc and Linux: install them, for example "+
			`with "apt-get install libc6-dev". %w`, missing[1], err)
	}
	return fmt.Errorf("the C compiler fails on the library that Seedbed loads into PostgreSQL. Try another compiler, "+
		"by naming it in CC. %w", err)
}
