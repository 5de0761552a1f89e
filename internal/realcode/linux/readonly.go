//go:build linux && (amd64 || arm64)

package linux

import (
	"io"
	"syscall"

	"seedbed.example/internal/core/simdisk"
)

// A readOnlyFile is an open file whose contents are not on the disk: the kernel has generated them, or they are those of
// the installation.
type readOnlyFile struct {
	contents *io.SectionReader
	node     *simdisk.Inode
}

func newReadOnlyFile(node *simdisk.Inode, contents io.ReaderAt, size int64) *readOnlyFile {
	return &readOnlyFile{io.NewSectionReader(contents, 0, size), node}
}

// errnoOf returns the error number of a real call, and 0 for the end of a file.
func errnoOf(err error) syscall.Errno {
	errno, _ := err.(syscall.Errno)
	return errno
}

func (f *readOnlyFile) read(d *descriptor, p []byte) (int, syscall.Errno) {
	if !d.readable() {
		return 0, syscall.EBADF
	}
	n, err := f.contents.Read(p)
	return n, errnoOf(err)
}

func (f *readOnlyFile) readAt(_ *descriptor, p []byte, offset int64) (int, syscall.Errno) {
	n, err := f.contents.ReadAt(p, offset)
	return n, errnoOf(err)
}

func (f *readOnlyFile) seek(offset int64, whence int) (uintptr, syscall.Errno) {
	position, err := f.contents.Seek(offset, whence)
	if err != nil {
		return 0, syscall.EINVAL
	}
	return uintptr(position), 0
}

func (f *readOnlyFile) write(*descriptor, []byte) (int, syscall.Errno) { return 0, syscall.EBADF }

func (f *readOnlyFile) stat(s *syscall.Stat_t) { fillStat(s, f.node) }

func (f *readOnlyFile) close() {}
