package vet

import (
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis/unitchecker"
)

// CalledByGo reports whether the arguments of this program are those that go vet
// passes to the program named by its flag -vettool: flags only, or flags and a
// configuration file.
func CalledByGo(arguments []string) bool {
	last := len(arguments) - 1
	if last < 0 || slices.ContainsFunc(arguments[:last], func(a string) bool { return !strings.HasPrefix(a, "-") }) {
		return false
	}
	return arguments[last] == "-V=full" || arguments[last] == "-flags" || strings.HasSuffix(arguments[last], "vet.cfg")
}

// ServeGo answers the request of go vet in the arguments of this program, and
// exits.
func ServeGo() { unitchecker.Main(Analyzer) }
