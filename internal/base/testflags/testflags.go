// Package testflags finds the flags that a user's tests define. Seedbed's commands pass the flags that they don't know
// to the tests, so a new flag of a command must leave one of the same name to them.
package testflags

import (
	"context"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/goflags"
)

// Among returns those of the names that are flags of the tests which go test would run with these arguments. It looks
// only if the arguments have one of them. It reads the source, because the tests may not even compile on this system.
func Among(ctx context.Context, args []string, names ...string) (defined []string) {
	first := slices.IndexFunc(args, func(arg string) bool { return slices.Contains(names, goflags.Name(arg)) })
	if first < 0 {
		return nil
	}
	const filesWithFlags = `{{range .Imports}}{{if and (eq . "flag") (not $.Standard)}}` +
		`{{range $.GoFiles}}{{$.Dir}}/{{println .}}{{end}}{{end}}{{end}}`
	list := exec.CommandContext(ctx, "go", "list", "-e", "-deps", "-test", "-f", filesWithFlags)
	for _, name := range []string{"tags", "mod", "modfile"} {
		values, _ := goflags.Take(args, name)
		for _, value := range values {
			list.Args = append(list.Args, "-"+name+"="+value)
		}
	}
	list.Args = append(list.Args, ".")
	// For go test, packages come before the flags of the tests. The value of a flag is harmless among them, with -e.
	for _, arg := range args[:first] {
		if goflags.Name(arg) == "" && !strings.HasSuffix(arg, ".go") {
			list.Args = append(list.Args, arg)
		}
	}
	files, _ := list.Output() // what is wrong with the module is for go test to say

	definition := regexp.MustCompile(`\bflag\.[\w.]+\((?:[^,"\n]+,)?\s*"(` + strings.Join(names, "|") + `)",`)
	for file := range strings.SplitSeq(string(files), "\n") {
		source, _ := os.ReadFile(file)
		for _, found := range definition.FindAllSubmatch(source, -1) {
			defined = append(defined, string(found[1]))
		}
	}
	return defined
}
