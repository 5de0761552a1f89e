//go:build long || slow

package main

import (
	"io"
	"path/filepath"
	"testing"

	"seedbed.example/internal/search/printer"
)

func TestTheSeedOfAFailureRepeatsIt(t *testing.T) {
	dir := t.TempDir()
	found, err := findFailure(t.Context(), onCluster(mistake), dir)
	if err != nil {
		t.Fatal(err)
	}
	if err := tell(t.Context(), printer.Printer{Out: io.Discard}, found.Path, filepath.Join(dir, "page.html")); err != nil {
		t.Error(err)
	}
	if err := repeat(t.Context(), io.Discard, found.Seed); err != nil {
		t.Error(err)
	}
}
