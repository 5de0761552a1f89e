package schedules

import (
	"cmp"
	"context"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"seedbed.example/internal/toolchain/gocmd"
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

var placeWithoutSource = regexp.MustCompile(`(?m)(?:waits at|runs at|called from) ([^\s/]+\.go):(\d+)$`)

// addSource adds the text of the lines to a report of goroutines, since the binary could not read them.
func (t TrimmedFiles) addSource(report string) string {
	if t == nil {
		return report
	}
	return placeWithoutSource.ReplaceAllStringFunc(report, func(place string) string {
		found := placeWithoutSource.FindStringSubmatch(place)
		number, _ := strconv.Atoi(found[2])
		text, err := os.ReadFile(t.onlyFileNamed(found[1]))
		lines := strings.Split(string(text), "\n")
		if err != nil || number < 1 || number > len(lines) {
			return place
		}
		return place + ": " + strings.TrimSpace(lines[number-1])
	})
}

// onlyFileNamed returns the path of the file with a base name, or "" unless there is exactly one.
func (t TrimmedFiles) onlyFileNamed(name string) (found string) {
	for trimmed, file := range t {
		if path.Base(trimmed) != name {
			continue
		}
		if found != "" {
			return ""
		}
		found = file
	}
	return found
}
