package seedbed_test

import (
	"io/fs"
	"os"
	"strings"
	"testing"

	"seedbed.example/internal/base/filename"
)

func TestGitForWindowsCanCheckOutAllFiles(t *testing.T) {
	// Git allows 259 characters by default, which leaves 99 for the directory of the clone.
	const maxPath = 160
	byLowerCase := make(map[string]string)
	err := fs.WalkDir(os.DirFS("."), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || path == "." {
			return err
		}
		name := entry.Name()
		untracked := name == ".git" || name == "_artifacts" || name == "node_modules" || path == "lessons" || path == "dist"
		if entry.IsDir() && untracked {
			return fs.SkipDir
		}
		lower := strings.ToLower(path)
		switch {
		case entry.Type() == fs.ModeSymlink:
			t.Errorf("%s is a symbolic link, which becomes a text file", path)
		case filename.Portable(name) != name:
			t.Errorf("Windows does not allow the name of %s", path)
		case len(path) > maxPath:
			t.Errorf("%s has %d characters, want at most %d", path, len(path), maxPath)
		case byLowerCase[lower] != "":
			t.Errorf("%s and %s differ only in case", path, byLowerCase[lower])
		}
		byLowerCase[lower] = path
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
