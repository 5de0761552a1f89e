package seeded_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"seedbed.example/internal/realcode/seeded"
)

func onlyFile(t *testing.T, files fs.FS) *seeded.File {
	t.Helper()
	all, err := seeded.Read(files)
	if err != nil || len(all) != 1 {
		t.Fatalf("got %v, %v", all, err)
	}
	return &all[0]
}

func TestDirectoryIsReadOnceInEachSearch(t *testing.T) {
	dir := t.TempDir()
	var last *seeded.File
	for _, text := range []string{"old", "new"} {
		if err := os.WriteFile(filepath.Join(dir, "file"), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		release := seeded.Keep()
		first, second := onlyFile(t, os.DirFS(dir)), onlyFile(t, os.DirFS(dir))
		release()
		if first != second || first.Equals(last) {
			t.Errorf("%s: the runs share the file: %v; it is that of the last search: %v", text, first == second, first.Equals(last))
		}
		last = first
	}
}

func TestLargeFileIsSharedOnlyIfItIsTheSame(t *testing.T) {
	defer seeded.Keep()()
	data := make([]byte, 2<<20)
	read := func() *seeded.File { return onlyFile(t, fstest.MapFS{"db": {Data: data}}) }
	first := read()
	if read().Contents != first.Contents {
		t.Error("the same bytes are kept twice")
	}
	data[len(data)-1]++
	if read().Equals(first) {
		t.Error("a change is lost")
	}
}
