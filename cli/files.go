package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
)

// sameFile reports whether both paths are the same existing file. The path - is
// standard input.
func sameFile(a, b string) bool {
	first, err := stat(a)
	if err != nil {
		return false
	}
	second, err := stat(b)
	return err == nil && os.SameFile(first, second)
}

// sameNewFile reports whether both paths are the same file, which need not exist.
func sameNewFile(a, b string) bool {
	return filepath.Base(a) == filepath.Base(b) && sameFile(filepath.Dir(a), filepath.Dir(b))
}

// isRegularFile reports whether a path is a file that another process can read too. That is not so for -, /dev/stdin or
// /proc/self/fd/0, whatever standard input is.
func isRegularFile(path string) bool {
	if path == "-" || path == "/dev/stdin" || strings.HasPrefix(path, "/dev/fd/") || strings.HasPrefix(path, "/proc/") {
		return false
	}
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

func stat(path string) (os.FileInfo, error) {
	if path == "-" {
		return os.Stdin.Stat()
	}
	return os.Stat(path)
}

// A reportWriter writes to standard output. After an error it writes the rest to
// standard error, so that no result is lost.
type reportWriter struct {
	out, rest io.Writer
	err       error // of standard output
}

func (w *reportWriter) Write(p []byte) (int, error) {
	written := 0
	if w.err == nil {
		if written, w.err = w.out.Write(p); w.err == nil {
			return written, nil
		}
		fmt.Fprintf(w.rest, "seedbed: standard output: %v. The rest of the output is:\n", w.err)
	}
	more, err := w.rest.Write(p[written:])
	return written + more, err
}
