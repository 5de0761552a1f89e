package container

import (
	"context"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/goflags"
)

// flagsOfTests returns the names of this package's flags that the tests define too. Those remain theirs, since releases
// of simtest passed them on. It reads the source, because the tests may not even compile on this system.
func flagsOfTests(ctx context.Context, args []string) (names []string) {
	first := slices.IndexFunc(args, func(arg string) bool {
		return among("container container-image container-env", goflags.Name(arg))
	})
	if first < 0 {
		return nil
	}
	const filesWithFlags = `{{range .Imports}}{{if and (eq . "flag") (not $.Standard)}}` +
		`{{range $.GoFiles}}{{$.Dir}}/{{println .}}{{end}}{{end}}{{end}}`
	list := exec.CommandContext(ctx, "go", "list", "-e", "-deps", "-test", "-f", filesWithFlags)
	list.Args = slices.Concat(list.Args, selectFlags(args, "tags", "mod", "modfile"), []string{"."})
	// For go test, packages come before the flags of the tests. The value of a flag is harmless among them, with -e.
	for _, arg := range args[:first] {
		if goflags.Name(arg) == "" && !strings.HasSuffix(arg, ".go") {
			list.Args = append(list.Args, arg)
		}
	}
	files, _ := list.Output() // what is wrong with the module is for go test to say

	definition := regexp.MustCompile(`\bflag\.[\w.]+\((?:[^,"\n]+,)?\s*"(container(?:-image|-env)?)",`)
	for file := range strings.SplitSeq(string(files), "\n") {
		source, _ := os.ReadFile(file)
		for _, found := range definition.FindAllSubmatch(source, -1) {
			names = append(names, string(found[1]))
		}
	}
	return names
}
