package overlay

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"seedbed.example/internal/base/textfile"
)

// added has the new files of the Go distribution, at their paths below GOROOT/src and with the suffix .txt.
//
//go:embed added
var added embed.FS

// addedFiles returns the text of those files, by their path below GOROOT/src.
func addedFiles() (map[string]string, error) {
	files := make(map[string]string)
	err := fs.WalkDir(added, "added", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := added.ReadFile(path)
		name := strings.TrimSuffix(strings.TrimPrefix(path, "added/"), ".txt")
		files[name] = string(text)
		return err
	})
	return files, err
}

// edits returns those for the toolchain's architecture.
func (t *Toolchain) edits() []edit {
	if t.portable {
		return slices.Concat(edits, portableEdits)
	}
	return edits
}

// changed returns the text of all files that the toolchain needs, by their path below
// GOROOT/src.
func (t *Toolchain) changed() (map[string]string, error) {
	files, err := addedFiles()
	if err != nil {
		return nil, err
	}
	var failed []error
	for _, e := range t.edits() {
		if !e.needed(t.Minor) {
			continue
		}
		if _, ok := files[e.file]; !ok {
			text, err := os.ReadFile(filepath.Join(t.Root, "src", filepath.FromSlash(e.file)))
			if err != nil {
				return nil, err
			}
			files[e.file] = string(text)
		}
		text, err := e.apply(files[e.file])
		if err != nil {
			failed = append(failed, err)
			continue
		}
		files[e.file] = text
	}
	if len(failed) > 0 {
		return nil, fmt.Errorf("the source of %s is not as expected, use %s:\n%w", t.Version, supported, errors.Join(failed...))
	}
	for _, name := range []string{"textfile.go", "utf16.go"} {
		text, err := textfile.Source.ReadFile(name)
		if err != nil {
			return nil, err
		}
		files["testing/internal/"+name] = string(text) // go vet needs a directory that exists
	}
	maps.Copy(files, atomicFiles())
	if t.onlyMachines {
		withoutSchedules(files)
		return files, nil
	}
	return files, addKernel(files)
}
