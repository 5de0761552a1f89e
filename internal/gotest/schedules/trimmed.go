package schedules

import (
	"cmp"
	"context"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"seedbed.example/internal/base/gocmd"
)

// TrimmedFiles says where the sources of a binary are that was built with -trimpath. A key is the import path of a
// package and the name of a file. For other binaries it is nil.
type TrimmedFiles map[string]string

// ListTrimmedFiles returns the files of the test in the current directory, without those of the standard library. A
// search can do without sources, so those that the go command does not find are just left out.
func ListTrimmedFiles(ctx context.Context, tags string) TrimmedFiles {
	packages, _ := gocmd.Go{}.List(ctx, "-e", "-deps", "-test", "-tags="+tags)
	files := make(TrimmedFiles)
	for _, p := range packages {
		if p.Standard {
			continue
		}
		pkg, _, _ := strings.Cut(p.ImportPath, " ")
		if pkg == p.ForTest+"_test" { // the files of an external test are named after the tested package
			pkg = p.ForTest
		}
		for _, name := range slices.Concat(p.GoFiles, p.CgoFiles) {
			files[pkg+"/"+name] = filepath.Join(p.Dir, name)
		}
	}
	return files
}

var moduleVersion = regexp.MustCompile(`@v[^/]+`)

// path returns where a file that the binary names can be read.
func (t TrimmedFiles) path(file string) string {
	return cmp.Or(t[moduleVersion.ReplaceAllString(file, "")], file)
}
