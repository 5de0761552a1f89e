package atomicfile_test

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"seedbed.example/internal/base/atomicfile"
)

func TestAFileIsReplacedOrLeftAsItWas(t *testing.T) {
	dir := t.TempDir()
	file, link := filepath.Join(dir, "file"), filepath.Join(dir, "link")
	if err := os.WriteFile(file, []byte("old"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(file, link); err != nil {
		t.Fatal(err)
	}
	full := errors.New("no space left")
	for _, step := range []struct {
		text string
		err  error
		want string
	}{
		{"half of", full, "old"},
		{"new", nil, "new"},
	} {
		err := atomicfile.Write(link, func(out io.Writer) error {
			_, err := io.WriteString(out, step.text)
			return errors.Join(err, step.err)
		})
		if !errors.Is(err, step.err) || err != nil && err.Error() != "write "+link+": no space left" {
			t.Errorf("error %v, want %v", err, step.err)
		}
		got, err := os.ReadFile(file)
		if err != nil || string(got) != step.want {
			t.Errorf("the file has %q, %v; want %q", got, err, step.want)
		}
	}
	info, err := os.Stat(file)
	if err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v: the mode has changed", info, err)
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) != 2 {
		t.Errorf("the directory has %v, %v; want only the file and the link", left, err)
	}
}

func TestErrorsNameThePath(t *testing.T) {
	dir := t.TempDir()
	broken := filepath.Join(dir, "broken")
	if err := os.Symlink("nowhere", broken); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		dir:                                "write " + dir + ": is a directory",
		broken:                             "write " + broken + ": no such file or directory",
		filepath.Join(dir, "none", "file"): "write " + filepath.Join(dir, "none", "file") + ": no such file or directory",
	} {
		if err := atomicfile.Write(path, func(io.Writer) error { return nil }); err == nil || err.Error() != want {
			t.Errorf("error %v, want %s", err, want)
		}
	}
}

func TestAWriteProtectedFileIsNotReplaced(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, nil, 0o444); err != nil {
		t.Fatal(err)
	}
	_, want := os.OpenFile(path, os.O_WRONLY, 0) // the superuser may write to any file
	if err := atomicfile.Write(path, func(io.Writer) error { return nil }); (err == nil) != (want == nil) {
		t.Errorf("error %v, want one like %v", err, want)
	}
}
