package gocmd

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/goflags"
)

// TestFlags returns those of the names that are flags of the tests which go test would run with these arguments.
// Seedbed's commands pass the flags that they don't know to the tests, so a new flag of a command must leave one of the
// same name to them.
//
// It looks only if the arguments have one of the names. It reads the source, because the tests may not even compile on
// this system.
func TestFlags(ctx context.Context, args []string, names ...string) (defined []string) {
	first := slices.IndexFunc(args, func(arg string) bool { return slices.Contains(names, goflags.Name(arg)) })
	if first < 0 {
		return nil
	}
	list := slices.Concat([]string{"-e", "-deps", "-test"}, goflags.Select(args, "tags", "mod", "modfile"), []string{"."})
	// For go test, packages come before the flags of the tests. The value of a flag is harmless among them, with -e.
	for _, arg := range args[:first] {
		if goflags.Name(arg) == "" && !strings.HasSuffix(arg, ".go") {
			list = append(list, arg)
		}
	}
	packages, _ := Go{}.List(ctx, list...) // what is wrong with the module is for go test to say

	definition := regexp.MustCompile(`\bflag\.[\w.]+\((?:[^,"\n]+,)?\s*"(` + strings.Join(names, "|") + `)",`)
	for _, p := range packages {
		if p.Standard || !slices.Contains(p.Imports, "flag") {
			continue
		}
		for _, name := range p.GoFiles {
			source, _ := os.ReadFile(filepath.Join(p.Dir, name))
			for _, found := range definition.FindAllSubmatch(source, -1) {
				defined = append(defined, string(found[1]))
			}
		}
	}
	return defined
}
