package simtest

import (
	"io"
	"path/filepath"
	"strings"
	"testing"

	"seedbed.example/internal/base/atomicfile"
)

// page writes the page of a recorded run to the directory for the artifacts of the test, and
// returns its path. Without the flag -artifacts it returns that this flag is missing. The page
// has the name of the test and that of the repro file, because the names of such directories
// are random.
func (p *property) page(t testing.TB, r recorded, repro string) string {
	t.Helper()
	request := requested(t)
	if request.Page != "" {
		return "see below"
	}
	if request.View != "" {
		return request.View
	}
	if flagValue("test.artifacts") != "true" {
		return "for an HTML diagram of this run, add -artifacts to the command \"Run again\""
	}
	name := filepath.Base(savedDir(p.test)) + "-" + strings.TrimSuffix(filepath.Base(repro), ".repro.json") + ".html"
	path := filepath.Join(t.ArtifactDir(), name)
	if err := atomicfile.Write(path, func(w io.Writer) error { return p.writePage(t.Context(), w, r) }); err != nil {
		return err.Error()
	}
	return path
}
