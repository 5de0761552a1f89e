package atomicfile_test

import (
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"seedbed.example/internal/base/atomicfile"
)

func TestOnlyANewFileFollowsTheUmask(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0))
	for mask, want := range map[int]fs.FileMode{0o077: 0o600, 0o002: 0o664} {
		path := filepath.Join(t.TempDir(), "file")
		for _, mask := range []int{mask, 0o022} {
			syscall.Umask(mask)
			if err := atomicfile.Write(path, func(io.Writer) error { return nil }); err != nil {
				t.Fatal(err)
			}
			info, err := os.Stat(path)
			if err != nil {
				t.Fatal(err)
			}
			if info.Mode() != want {
				t.Errorf("with the umask %#o the mode is %v, want %v", mask, info.Mode(), want)
			}
		}
	}
}
