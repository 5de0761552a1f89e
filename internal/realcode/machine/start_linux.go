//go:build linux && (amd64 || arm64)

package machine

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// A start is how this process was started. A test may change its arguments, environment and directory before it needs
// a machine, even while packages are initialized, so they come from the kernel where it knows them.
type start struct {
	executable  string
	args        []string
	environment []string
	directory   string
	command     *goCommand // that has built the binary and runs it; nil if there is none
}

// A goCommand is a running go test, go run or go tool.
type goCommand struct {
	args      []string // from the subcommand on
	directory string
}

var firstDirectory, _ = os.Getwd()

func readStart() (s *start, err error) {
	s = &start{directory: firstDirectory}
	if s.executable, err = os.Executable(); err != nil {
		return nil, err
	}
	if s.args, err = readList("/proc/self/cmdline"); err != nil {
		return nil, err
	}
	if s.environment, err = readList("/proc/self/environ"); err != nil {
		return nil, err
	}
	var isParent bool
	if s.command, isParent = findGoCommand(); !isParent && !inWorkDirectory(s.executable) {
		s.command = nil // for example, a test runs a binary that it has built
	}
	if isParent && s.command.args[0] == "test" { // it sets PWD to the directory of the package
		for _, setting := range s.environment {
			if directory, ok := strings.CutPrefix(setting, "PWD="); ok {
				s.directory = directory
			}
		}
	}
	return s, nil
}

// inWorkDirectory reports whether a binary is where the go command builds one in order to run it.
func inWorkDirectory(binary string) bool {
	return regexp.MustCompile(`/go-build\d+/b\d+/(exe/)?[^/]+$`).MatchString(binary)
}

// findGoCommand returns the nearest go command among the ancestors of this process, or nil. With its flag -exec there
// is another program in between.
func findGoCommand() (c *goCommand, isParent bool) {
	for id := os.Getppid(); id > 0; id = parentOf(id) {
		args, err := readList(fmt.Sprintf("/proc/%d/cmdline", id))
		if err != nil || filepath.Base(args[0]) != "go" {
			continue
		}
		if args = args[1:]; len(args) > 2 && (args[0] == "-C" || args[0] == "--C") {
			args = args[2:]
		} else if len(args) > 1 && strings.HasPrefix(args[0], "-") { // -C=directory
			args = args[1:]
		}
		directory, err := os.Readlink(fmt.Sprintf("/proc/%d/cwd", id))
		if err != nil || len(args) == 0 || !slices.Contains([]string{"test", "run", "tool"}, args[0]) {
			return nil, false
		}
		return &goCommand{args, directory}, id == os.Getppid()
	}
	return nil, false
}

// parentOf returns the ID of a process's parent, 0 if it is not known.
func parentOf(id int) (parent int) {
	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", id))
	_, rest, _ := strings.Cut(string(status), "\nPPid:")
	if _, err := fmt.Sscan(rest, &parent); err != nil {
		return 0
	}
	return parent
}

// readList reads a file of strings that each end with a zero byte.
func readList(file string) ([]string, error) {
	text, err := os.ReadFile(file)
	return strings.Split(strings.TrimSuffix(string(text), "\x00"), "\x00"), err
}
