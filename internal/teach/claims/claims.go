// Package claims has the saved runs of docs/course/lessons.md, one for each claim that an injected bug refutes. They
// are embedded, so that the installed command can open them in any directory.
//
// The tests of this package check each sentence that the page says about a run. README.md says how to add a run and
// how to renew one.
package claims

import (
	"embed"
	"io/fs"
	"slices"
	"strings"

	"seedbed.example/internal/run/runner"
	"seedbed.example/internal/search/store"
)

// Prefix is the beginning of the name of every saved run, as in "claim:figure-8".
const Prefix = "claim:"

// The files do not end in .repro.json, because git ignores those.
const (
	directory = "runs"
	suffix    = ".json"
)

//go:embed runs/*.json
var files embed.FS

// Names returns the names of the saved runs, in alphabetical order.
func Names() []string {
	entries, _ := fs.ReadDir(files, directory) // the compiler has checked that it exists
	var names []string
	for _, entry := range entries {
		names = append(names, Prefix+strings.TrimSuffix(entry.Name(), suffix))
	}
	return names
}

// Open returns the saved run with a name. If there is none, the error is a [*runner.UnknownError].
func Open(name string) (*store.Repro, error) {
	names := Names()
	if !slices.Contains(names, name) {
		return nil, &runner.UnknownError{What: "claim", Name: name, Known: names}
	}
	file, err := files.Open(pathOf(name))
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return store.ReadRepro(file)
}

// pathOf returns the path of the file of a saved run, relative to this package.
func pathOf(name string) string {
	return directory + "/" + strings.TrimPrefix(name, Prefix) + suffix
}
