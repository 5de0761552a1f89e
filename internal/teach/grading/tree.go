package grading

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"

	"seedbed.example/internal/base/prose"
)

// limits bound what is read of one submission, so that it can't exhaust the memory or the disk for the others. Files that
// the check does not need, such as a video beside a lesson, are never read, and may have any size.
type limits struct {
	entries int   // files and directories
	depth   int   // of a path
	code    int64 // bytes of source files, which are parsed in this process
	bytes   int64 // of all files that are copied
}

var (
	submissionLimits = limits{entries: 100_000, depth: 100, code: 8e6, bytes: 250e6}
	noLimits         = limits{entries: math.MaxInt, depth: math.MaxInt, code: math.MaxInt64, bytes: math.MaxInt64}
)

func (l limits) tooManyEntries(where string) error {
	return fmt.Errorf("more than %s files and directories, counting up to %s: want only the code of the exercise",
		prose.Large(l.entries), where)
}

// checkDepth returns an error if a path has too many elements.
func (l limits) checkDepth(name string) error {
	if strings.Count(name, "/") < l.depth {
		return nil
	}
	return fmt.Errorf("%s is too deep: want at most %d levels of directories", oneLine(name, 40), l.depth)
}

// A tree has the files of a submission, and reads them within limits. It follows no links.
type tree struct {
	fs.FS
	limits limits

	used   limits
	listed map[string]bool // the directories whose entries are counted

	// What was passed over in the search for the code, in which it may be hidden.
	archives, links []string
}

func newTree(files fs.FS, l limits) *tree {
	return &tree{FS: files, limits: l, listed: make(map[string]bool)}
}

// ReadDir implements [fs.ReadDirFS], so that [fs.WalkDir] keeps to the limits.
func (t *tree) ReadDir(name string) ([]fs.DirEntry, error) {
	if err := t.limits.checkDepth(name); err != nil {
		return nil, err
	}
	file, err := t.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	dir, ok := file.(fs.ReadDirFile)
	if !ok {
		return nil, fmt.Errorf("%s is no directory", name)
	}

	var entries []fs.DirEntry
	for {
		more, err := dir.ReadDir(1000)
		if err == io.EOF {
			break
		}
		if err != nil {
			return nil, err
		}
		entries = append(entries, more...)
		if !t.listed[name] {
			t.used.entries += len(more)
		}
		if t.used.entries > t.limits.entries {
			return nil, t.limits.tooManyEntries(filepath.ToSlash(filepath.Join(name, more[0].Name())))
		}
	}
	t.listed[name] = true
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	return entries, nil
}

// isDir reports whether a name is that of a directory, and not of a link to one.
func (t *tree) isDir(name string) bool {
	info, err := fs.Lstat(t.FS, name)
	return err == nil && info.IsDir()
}

// readCode returns the text of a source file.
func (t *tree) readCode(name string) ([]byte, error) {
	size, err := t.sizeOf(name)
	if err != nil {
		return nil, err
	}
	if size > t.limits.code-t.used.code {
		return nil, tooLarge(name, size, t.used.code, t.limits.code, "of code")
	}
	t.used.code += size
	var text strings.Builder
	err = t.copyFile(&text, name)
	return []byte(text.String()), err
}

// copyFile writes the content of a file.
func (t *tree) copyFile(to io.Writer, name string) error {
	size, err := t.sizeOf(name)
	if err != nil {
		return err
	}
	if size > t.limits.bytes-t.used.bytes {
		return tooLarge(name, size, t.used.bytes, t.limits.bytes, "of files")
	}
	t.used.bytes += size
	file, err := t.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	// The size is only what the header of an archive claims. One more byte shows whether that is true.
	n, err := io.Copy(to, io.LimitReader(file, size+1))
	if err == nil && n != size {
		return fmt.Errorf("%s has changed while it was read: want it to stay as it is", name)
	}
	return err
}

// sizeOf returns the size of a regular file. Opening another one, such as a pipe, might never end.
func (t *tree) sizeOf(name string) (int64, error) {
	info, err := fs.Lstat(t.FS, name)
	switch {
	case err != nil:
		return 0, err
	case !info.Mode().IsRegular():
		return 0, fmt.Errorf("%s is no regular file", name)
	case info.Size() < 0: // a header has more than 63 bits
		return math.MaxInt64, nil
	}
	return info.Size(), nil
}

// tooLarge returns the error for a file that exceeds a limit, of which earlier files have used a part.
func tooLarge(name string, size, used, limit int64, ofWhat string) error {
	has := humanize.Bytes(uint64(size))
	if size <= limit {
		has += ", and the files before it " + humanize.Bytes(uint64(used))
	}
	return fmt.Errorf("%s has %s: want at most %s %s in a submission", name, has, humanize.Bytes(uint64(limit)), ofWhat)
}

// A directory is like [os.DirFS], but also opens names that are not UTF-8. Those are left by unpacking a zip file from
// Windows. It trusts its callers to pass only names that it has listed, or clean ones.
type directory string

func (d directory) Open(name string) (fs.File, error) {
	file, err := os.Open(filepath.Join(string(d), name))
	if err != nil {
		return nil, err
	}
	return file, nil
}

// Lstat implements [fs.ReadLinkFS].
func (d directory) Lstat(name string) (fs.FileInfo, error) {
	return os.Lstat(filepath.Join(string(d), name))
}

// ReadLink implements [fs.ReadLinkFS].
func (directory) ReadLink(string) (string, error) { return "", errors.ErrUnsupported }
