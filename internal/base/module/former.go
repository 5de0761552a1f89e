package module

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"

	"seedbed.example/internal/base/sorted"
)

// paths has all paths that the module has had, one on each line. scripts/rename-module adds to it.
//
//go:embed paths.txt
var paths string

// Translate gives the packages of Seedbed in a stored text their current paths. Repro files name tests and functions by
// them, and started lessons import them.
func Translate(text []byte) []byte { return translate(text, strings.Fields(paths), Path) }

// Former returns the paths that the module has had before [Path].
func Former() []string {
	return slices.DeleteFunc(strings.Fields(paths), func(path string) bool { return path == Path })
}

func translate(text []byte, all []string, current string) []byte {
	sorted.Func(all, func(a, b string) int { return cmp.Compare(len(b), len(a)) }) // one may begin with another
	var pairs []string
	for _, path := range all {
		pairs = append(pairs, path+"/", current+"/")
	}
	return []byte(strings.NewReplacer(pairs...).Replace(string(text)))
}
