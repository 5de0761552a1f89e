//seedbed:allow a run gets the same files whether or not they were read before

package seeded

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"io"
	"io/fs"

	"seedbed.example/internal/core/simdisk"
)

// A largeFile stands for the latest file with a name and a size. The next one is probably the same, whatever file system
// it comes from. To compare them takes much less time than to hash the new one, and no memory.
type largeFile struct {
	name string
	size int64
}

const largeSize = 1 << 20

// contentsOf reads a regular file. The caller has locked the cache.
func contentsOf(files fs.FS, name string, size int64) (*Contents, error) {
	key := largeFile{name, size}
	if known := cache.large[key]; known != nil && holds(files, name, known.data) {
		return known, nil
	}
	data, err := fs.ReadFile(files, name)
	if err != nil {
		return nil, err
	}
	c := &Contents{Template: simdisk.NewTemplate(data), hash: sha256.Sum256(data), data: data}
	if size >= largeSize && cache.large != nil {
		cache.large[key] = c
	}
	return c, nil
}

// holds reports whether a file can be read, and has exactly some bytes.
func holds(files fs.FS, name string, data []byte) bool {
	file, err := files.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()
	rest := expected(data)
	_, err = io.Copy(&rest, file)
	return err == nil && len(rest) == 0
}

// expected is a writer that takes only these bytes.
type expected []byte

func (e *expected) Write(p []byte) (int, error) {
	rest, ok := bytes.CutPrefix(*e, p)
	if !ok {
		return 0, errors.New("the file has changed")
	}
	*e = rest
	return len(p), nil
}
