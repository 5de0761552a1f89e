//go:build linux && (amd64 || arm64)

package linux

import (
	"errors"
	"io"
	"math"
	"slices"
	"syscall"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
	"seedbed.example/storage"
)

// A file is an open file or directory of the disk.
type file struct {
	kernel       *Kernel
	node         *simdisk.Inode
	position     int64
	failures     int      // of the node's syncs, that it knows of
	diskFailures int      // the same for all files of the disk
	names        []string // of a directory, as they were when the program began to read it
}

// largestFile is the largest size of a file, that of ext4.
const largestFile = 16<<40 - 4096

// file returns an open file or directory.
func (k *Kernel) file(number int) (*file, syscall.Errno) {
	d := k.descriptor(number)
	if d == nil {
		return nil, syscall.EBADF
	}
	if f, ok := d.object.(*file); ok {
		return f, 0
	}
	return nil, syscall.ENOTDIR
}

// onFile returns a handler of calls on an open file. For sockets and pipes, the call fails with
// other.
func onFile(other syscall.Errno, call func(k *Kernel, c *Call, d *descriptor, f *file) (uintptr, syscall.Errno)) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		d := k.descriptor(c.Int(0))
		if d == nil || d.flags&pathOnly != 0 {
			return 0, syscall.EBADF
		}
		if f, ok := d.object.(*file); ok {
			return call(k, c, d, f)
		}
		if s, ok := d.object.(*sink); ok && s.ignores(c) {
			return 0, 0
		}
		return 0, other
	}
}

// failure returns the error number for an error of the disk.
func failure(err error) syscall.Errno {
	switch {
	case err == nil || errors.Is(err, io.EOF):
		return 0
	case errors.Is(err, storage.ErrFull):
		return syscall.ENOSPC
	case errors.Is(err, storage.ErrNotExist):
		return syscall.ENOENT
	case errors.Is(err, simdisk.ErrExist):
		return syscall.EEXIST
	case errors.Is(err, simdisk.ErrNotEmpty):
		return syscall.ENOTEMPTY
	default:
		return syscall.EIO
	}
}

func (d *descriptor) readable() bool {
	return d.flags&(syscall.O_ACCMODE|pathOnly) == syscall.O_RDONLY || d.flags&(syscall.O_ACCMODE|pathOnly) == syscall.O_RDWR
}

func (d *descriptor) writable() bool {
	return d.flags&syscall.O_ACCMODE != syscall.O_RDONLY && d.flags&pathOnly == 0
}

// sector is the alignment that O_DIRECT needs.
const sector = 512

// misaligned reports whether O_DIRECT forbids a transfer.
func (d *descriptor) misaligned(p []byte, offset int64) bool {
	return d.flags&syscall.O_DIRECT != 0 && (int64(len(p))|offset)%sector != 0
}

// direct returns the buffer for a transfer with some pieces of the caller's memory. If O_DIRECT forbids those, that is a
// single byte, with which the transfer fails wherever Linux would look at the alignment.
func (k *Kernel) direct(number int, p []byte, memory ...piece) []byte {
	d := k.descriptor(number)
	if d == nil || d.flags&syscall.O_DIRECT == 0 || len(p) == 0 {
		return p
	}
	// The top of a stack is aligned, so a distance from it is as good as an address.
	misaligned := func(m piece) bool { return (m.at.Address|uintptr(m.size))%sector != 0 }
	_, isFile := d.object.(*file)
	if isFile && slices.ContainsFunc(memory, misaligned) {
		return p[:1]
	}
	return p
}

func (f *file) read(d *descriptor, p []byte) (int, syscall.Errno) {
	n, errno := f.readAt(d, p, f.position)
	f.position += int64(n)
	return n, errno
}

func (f *file) readAt(d *descriptor, p []byte, offset int64) (int, syscall.Errno) {
	switch {
	case !d.readable():
		return 0, syscall.EBADF
	case offset > math.MaxInt64-int64(len(p)):
		return 0, syscall.EINVAL
	case f.node.Mode.IsDir():
		return 0, syscall.EISDIR
	case len(p) == 0:
		return 0, 0
	case d.misaligned(p, offset) && offset < f.node.Size():
		return 0, syscall.EINVAL
	}
	if d.flags&syscall.O_DIRECT != 0 {
		f.node.Evict(offset, offset+int64(len(p)), false)
	}
	n, err := f.node.ReadAt(p, offset)
	if n > 0 {
		f.kernel.notifyUse(f.node, syscall.IN_ACCESS)
	}
	return n, failure(err)
}

func (f *file) write(d *descriptor, p []byte) (int, syscall.Errno) {
	n, end, errno := f.writeAt(d, p, f.position)
	if errno == 0 {
		f.position = end
	}
	return n, errno
}

// writeAt writes at an offset, or at the end if the file was opened for that. It returns where the
// bytes end.
func (f *file) writeAt(d *descriptor, p []byte, offset int64) (n int, end int64, errno syscall.Errno) {
	switch {
	case !d.writable():
		return 0, 0, syscall.EBADF
	case len(p) == 0:
		return 0, offset, 0
	case offset > math.MaxInt64-int64(len(p)):
		return 0, 0, syscall.EINVAL
	case d.flags&syscall.O_APPEND != 0:
		offset = f.node.Size()
	}
	room := f.kernel.largestSize() - offset
	switch {
	case room <= 0:
		return 0, 0, syscall.EFBIG
	case d.misaligned(p, offset):
		return 0, 0, syscall.EINVAL
	}
	p = p[:min(int64(len(p)), room)]
	f.kernel.host.Point(opkind.BeforeWrite)
	if d.flags&syscall.O_APPEND != 0 {
		offset = -1 // others may append while this waits for the disk
	}
	n, end, err := f.node.Write(p, offset)
	if n > 0 { // a short write has no error
		f.kernel.modified(f.node)
		err = f.syncWritten(d, end-int64(n), end)
		f.kernel.notifyUse(f.node, syscall.IN_MODIFY)
	}
	f.kernel.host.Point(opkind.AfterWrite)
	if err != nil {
		return 0, 0, failure(err)
	}
	return n, end, 0
}

// syncWritten syncs the bytes [from, to) if the file was opened for that.
func (f *file) syncWritten(d *descriptor, from, to int64) error {
	switch {
	case d.flags&syscall.O_SYNC == syscall.O_SYNC:
		return f.sync(from, to, true)
	case d.flags&syscall.O_DSYNC != 0:
		return f.sync(from, to, false)
	}
	return nil
}

func (f *file) stat(s *syscall.Stat_t) { fillStat(s, f.node) }

func (f *file) close() { f.node.Close() }

// modified notes that the contents of a file or directory have changed.
func (k *Kernel) modified(n *simdisk.Inode) {
	n.Modified = k.now()
	n.Changed = n.Modified
}

var _ = register(table{
	"read":     full((*Kernel).read),
	"write":    full((*Kernel).write),
	"pread64":  full((*Kernel).pread),
	"pwrite64": full((*Kernel).pwrite),
	"lseek":    partly((*Kernel).lseek, "`SEEK_HOLE` finds only the end of a file."),
})

// most is the largest number of bytes that Linux reads or writes in one call.
const most = 0x7ffff000

// buffer returns the memory of a call such as read or write, which access makes available.
func (k *Kernel) buffer(c *Call, access func(arg, n int) []byte) []byte {
	size := int(min(c.Args[2], most))
	return k.direct(c.Int(0), access(1, size), piece{c.pointer(1), size})
}

func (k *Kernel) read(c *Call) (uintptr, syscall.Errno) {
	n, errno := k.readDescriptor(c.Int(0), k.buffer(c, c.Out), 0)
	return uintptr(n), errno
}

func (k *Kernel) write(c *Call) (uintptr, syscall.Errno) {
	n, errno := k.writeDescriptor(c.Int(0), k.buffer(c, c.In), 0)
	return uintptr(n), errno
}

func (k *Kernel) pread(c *Call) (uintptr, syscall.Errno) {
	n, errno := k.readAt(c.Int(0), k.buffer(c, c.Out), int64(c.Args[3]))
	return uintptr(n), errno
}

func (k *Kernel) pwrite(c *Call) (uintptr, syscall.Errno) {
	n, errno := k.writeAt(c.Int(0), k.buffer(c, c.In), int64(c.Args[3]))
	return uintptr(n), errno
}

func (k *Kernel) readDescriptor(number int, p []byte, _ int64) (int, syscall.Errno) {
	if d := k.descriptor(number); d != nil {
		return d.read(d, p)
	}
	return 0, syscall.EBADF
}

func (k *Kernel) writeDescriptor(number int, p []byte, _ int64) (int, syscall.Errno) {
	if d := k.descriptor(number); d != nil {
		return d.write(d, p)
	}
	return 0, syscall.EBADF
}

func (k *Kernel) readAt(number int, p []byte, offset int64) (int, syscall.Errno) {
	d, s, errno := k.seekable(number, offset)
	if errno != 0 {
		return 0, errno
	}
	return s.readAt(d, p, offset)
}

func (k *Kernel) writeAt(number int, p []byte, offset int64) (int, syscall.Errno) {
	d, s, errno := k.seekable(number, offset)
	if errno != 0 {
		return 0, errno
	}
	f, ok := s.(*file)
	if !ok {
		return d.write(d, p)
	}
	n, _, errno := f.writeAt(d, p, offset)
	return n, errno
}

// A seekable is an object with positions: no socket or pipe.
type seekable interface {
	readAt(d *descriptor, p []byte, offset int64) (int, syscall.Errno)
	seek(offset int64, whence int) (uintptr, syscall.Errno)
}

// seekable returns the object that a call with an offset is about.
func (k *Kernel) seekable(number int, offset int64) (*descriptor, seekable, syscall.Errno) {
	d := k.descriptor(number)
	switch {
	case offset < 0:
		return nil, nil, syscall.EINVAL
	case d == nil || d.flags&pathOnly != 0:
		return nil, nil, syscall.EBADF
	}
	f, ok := d.object.(seekable)
	if !ok {
		return nil, nil, syscall.ESPIPE
	}
	return d, f, 0
}

func (k *Kernel) lseek(c *Call) (uintptr, syscall.Errno) {
	_, s, errno := k.seekable(c.Int(0), 0)
	if errno != 0 {
		return 0, errno
	}
	return s.seek(int64(c.Args[1]), c.Int(2))
}

// seek moves the position of a file. A file has data up to its end, and there a hole.
func (f *file) seek(to int64, whence int) (uintptr, syscall.Errno) {
	const seekData, seekHole = 3, 4
	size := f.node.Size()
	if f.node.Mode.IsDir() {
		size = math.MaxInt64
	}
	switch whence {
	case io.SeekStart:
	case io.SeekCurrent:
		to += f.position
	case io.SeekEnd:
		to += size
	case seekData, seekHole:
		if to < 0 || to >= size {
			return 0, syscall.ENXIO
		}
		if whence == seekHole {
			to = size
		}
	default:
		return 0, syscall.EINVAL
	}
	if to < 0 || to > largestFile && !f.node.Mode.IsDir() {
		return 0, syscall.EINVAL
	}
	f.position = to
	return uintptr(to), 0
}

// IsFile reports whether a descriptor is one of a file on the disk.
func (k *Kernel) IsFile(number int) bool {
	d := k.descriptor(number)
	if d == nil {
		return false
	}
	_, ok := d.object.(*file)
	return ok
}
