//go:build linux && (amd64 || arm64)

package machine

import (
	"os"
	"strings"

	"seedbed.example/internal/base/goflags"
)

// CoverPatterns returns the patterns of the flag -coverpkg of the go command that runs this test, and the directory to
// which they refer. They are nil if there is no such flag or command.
func CoverPatterns() (patterns []string, directory string) {
	command, _ := findGoCommand()
	if command == nil {
		return nil, ""
	}
	given, _ := parseCommand(command.args)
	if value := goflags.Last(append(buildFlags(goflags.Words(os.Getenv("GOFLAGS"))), given...), "-coverpkg"); value != "" {
		patterns = strings.Split(value, ",")
	}
	return patterns, command.directory
}
