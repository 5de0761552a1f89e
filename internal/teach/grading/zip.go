package grading

import (
	"archive/zip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
)

func isZip(name string) bool { return strings.EqualFold(path.Ext(name), ".zip") }

// isArchive reports whether a file has the name of an archive of any format.
func isArchive(name string) bool {
	extensions := []string{".zip", ".tar", ".gz", ".tgz", ".bz2", ".xz", ".zst", ".7z", ".rar"}
	return slices.Contains(extensions, strings.ToLower(path.Ext(name)))
}

// openZip returns the files of a zip file. Nothing is unpacked by the names in it: package zip removes a leading "/" or
// "../", which tools write for files outside of the current directory.
func openZip(file io.ReaderAt, size int64, l limits) (fs.FS, error) {
	// Package zip keeps the whole list of files in memory before it can be counted.
	const bytesPerEntry, searchForEnd = 300, 128 << 10
	list := &boundedReader{ReaderAt: file, left: int64(l.entries)*bytesPerEntry + searchForEnd}
	archive, err := zip.NewReader(list, size)
	if list.left < 0 {
		return nil, errors.New("the list of its files is too long: want only the code of the exercise")
	}
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return nil, fmt.Errorf("%w: it is cut off or has another format: want a complete zip file", err)
	}
	list.unbounded = true

	entries := make(map[string]bool)
	for _, f := range archive.File {
		// Tools of Windows write backslashes and old encodings. Package zip lists such names, but can't open them.
		f.Name = toUTF8(strings.ReplaceAll(f.Name, `\`, "/"))
		if err := l.checkDepth(f.Name); err != nil {
			return nil, err
		}
		// A path also implies its directories.
		for name := path.Clean("/" + f.Name); name != "/" && !entries[name]; name = path.Dir(name) {
			entries[name] = true
		}
		if len(entries) > l.entries {
			return nil, l.tooManyEntries(f.Name)
		}
		const encrypted = 1
		if f.Flags&encrypted != 0 {
			return nil, fmt.Errorf("%s is encrypted: want a zip file without a password", f.Name)
		}
	}
	return zipFiles{archive}, nil
}

// A boundedReader fails after a number of bytes.
type boundedReader struct {
	io.ReaderAt
	left      int64
	unbounded bool
}

func (r *boundedReader) ReadAt(p []byte, offset int64) (int, error) {
	r.left -= int64(len(p))
	if r.left < 0 && !r.unbounded {
		return 0, io.ErrUnexpectedEOF
	}
	return r.ReaderAt.ReadAt(p, offset)
}

// toUTF8 replaces each byte of a path that is not UTF-8 by a text such as x9a. Nothing records which code page a tool
// has used, but different names stay different.
func toUTF8(name string) string { return strings.ReplaceAll(asText(name), `\x`, "x") }

// zipFiles adds to the errors of package zip which file they are about, and what would be right.
type zipFiles struct{ archive *zip.Reader }

func (z zipFiles) Open(name string) (fs.File, error) {
	file, err := z.archive.Open(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, err
	case errors.Is(err, zip.ErrAlgorithm):
		return nil, fmt.Errorf("%s is compressed in an unusual way: want a zip file with the method deflate", name)
	case err != nil:
		return nil, damaged(name, err)
	}
	return zipEntry{file, name}, nil
}

type zipEntry struct {
	fs.File
	name string
}

func (e zipEntry) Read(p []byte) (int, error) {
	n, err := e.File.Read(p)
	if err != nil && err != io.EOF {
		return n, damaged(e.name, err)
	}
	return n, err
}

func (e zipEntry) ReadDir(n int) ([]fs.DirEntry, error) {
	dir, ok := e.File.(fs.ReadDirFile)
	if !ok {
		return nil, fmt.Errorf("%s is no directory", e.name)
	}
	entries, err := dir.ReadDir(n)
	if err != nil && err != io.EOF {
		return nil, fmt.Errorf("%w: want a zip file in which each file has a name of its own", err)
	}
	return entries, err
}

func damaged(name string, err error) error {
	return fmt.Errorf("%s is not what its header says (%w): want a zip file that is not damaged", name, err)
}
