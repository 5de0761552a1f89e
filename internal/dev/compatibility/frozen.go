package compatibility

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// The list testdata/released.sha256 has the name and the checksum of each frozen file. Of the files with one checksum, only
// one is stored in testdata/released. So tests open the frozen files in a directory that [Unpack] has written.

// Checksums returns those of all frozen files, by their names below testdata/released, such as "ebdbc4f/schedules/go.mod".
// Root is the path of the repository.
func Checksums(t *testing.T, root string) map[string]string {
	t.Helper()
	list := filepath.Join(root, "testdata", "released.sha256")
	text, err := os.ReadFile(list)
	if err != nil {
		t.Fatal(err)
	}
	sums := make(map[string]string)
	for line := range strings.Lines(string(text)) {
		sum, name, ok := strings.Cut(strings.TrimSpace(line), "  testdata/released/")
		if !ok {
			t.Fatalf("%s has the line %q: want what sha256sum prints in the root of the repository", list, line)
		}
		sums[name] = sum
	}
	return sums
}

// Unpack returns a new directory, which the test may change, with the frozen files below a directory of testdata/released,
// such as "ebdbc4f/schedules". For "" it has all of them. Its path has slashes on every system.
func Unpack(t *testing.T, root, dir string) string {
	t.Helper()
	sums := Checksums(t, root)
	contents := storedContents(t, root, sums)
	to := t.TempDir()
	prefix := strings.TrimPrefix(dir+"/", "/")
	written := 0
	for name, sum := range sums {
		below, ok := strings.CutPrefix(name, prefix)
		if !ok {
			continue
		}
		content, ok := contents[sum]
		if !ok {
			t.Fatalf("testdata/released has neither %s nor a file with its checksum: restore it", name)
		}
		file := filepath.Join(to, below)
		if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, content, 0o666); err != nil {
			t.Fatal(err)
		}
		written++
	}
	if written == 0 {
		t.Fatalf("testdata/released.sha256 lists no file below %q", dir)
	}
	return filepath.ToSlash(to)
}

// storedContents returns the content of each stored file, by the checksum with which it is listed.
func storedContents(t *testing.T, root string, sums map[string]string) map[string][]byte {
	t.Helper()
	contents := make(map[string][]byte)
	for name, sum := range sums {
		content, err := os.ReadFile(filepath.Join(root, "testdata", "released", name))
		if errors.Is(err, fs.ErrNotExist) { // it is stored under another name
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		contents[sum] = content
	}
	return contents
}
