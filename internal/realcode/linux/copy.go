//go:build linux && (amd64 || arm64)

package linux

import "syscall"

var _ = register(table{
	"sendfile":        partly((*Kernel).sendfile, "It reads only from files of the disk."),
	"copy_file_range": full((*Kernel).copyRange),
})

// cursor returns where a copy reads or writes a file: at its position, or at an offset that the caller keeps.
func cursor(c *Call, arg int, f *file) *int64 {
	if c.Args[arg] == 0 {
		return &f.position
	}
	offset := passed[int64](c, c.pointer(arg))
	return &offset
}

// keepCursor tells the caller where the copy has ended.
func keepCursor(c *Call, arg int, at *int64) { *optional[int64](c, arg) = *at }

func (k *Kernel) sendfile(c *Call) (uintptr, syscall.Errno) {
	to, from := k.descriptor(c.Int(0)), k.descriptor(c.Int(1))
	if to == nil || from == nil || !from.readable() || !to.writable() {
		return 0, syscall.EBADF
	}
	f, ok := from.object.(*file)
	if !ok || f.node.Mode.IsDir() || to.flags&syscall.O_APPEND != 0 || int64(c.Args[3]) < 0 {
		return 0, syscall.EINVAL
	}
	at := cursor(c, 2, f)
	if *at < 0 {
		return 0, syscall.EINVAL
	}
	defer keepCursor(c, 2, at)
	return f.copyTo(from, at, c.Args[3], func(p []byte) (int, syscall.Errno) { return to.write(to, p) })
}

func (k *Kernel) copyRange(c *Call) (uintptr, syscall.Errno) {
	from, to := k.descriptor(c.Int(0)), k.descriptor(c.Int(2))
	if from == nil || to == nil {
		return 0, syscall.EBADF
	}
	source, isFile := from.object.(*file)
	target, bothFiles := to.object.(*file)
	switch {
	case c.Int(5) != 0:
		return 0, syscall.EINVAL
	case isFile && source.node.Mode.IsDir(), bothFiles && target.node.Mode.IsDir():
		return 0, syscall.EISDIR
	case !isFile || !bothFiles:
		return 0, syscall.EINVAL
	case !from.readable() || !to.writable() || to.flags&syscall.O_APPEND != 0:
		return 0, syscall.EBADF
	}
	in, out := cursor(c, 1, source), cursor(c, 3, target)
	count := int64(min(c.Args[4], most, uintptr(max(source.node.Size()-*in, 0))))
	if *in < 0 || *out < 0 || source.node == target.node && *in < *out+count && *out < *in+count {
		return 0, syscall.EINVAL
	}
	defer keepCursor(c, 1, in)
	defer keepCursor(c, 3, out)
	return source.copyTo(from, in, uintptr(count), func(p []byte) (int, syscall.Errno) {
		n, _, errno := target.writeAt(to, p, *out)
		*out += int64(n)
		return n, errno
	})
}

// copyTo passes up to count bytes of a file to write, and advances *at by as many as that takes. It fails only if there
// are none.
func (f *file) copyTo(d *descriptor, at *int64, count uintptr, write writer) (copied uintptr, errno syscall.Errno) {
	const chunk = 64 << 10 // as Linux copies through a pipe
	count = min(count, most)
	p := make([]byte, min(count, chunk))
	for copied < count && errno == 0 {
		var read, written int
		if read, errno = f.readAt(d, p[:min(count-copied, chunk)], *at); read == 0 {
			break
		}
		written, errno = write(p[:read])
		*at += int64(written)
		if copied += uintptr(written); written < read {
			break
		}
	}
	if copied > 0 {
		return copied, 0
	}
	return 0, errno
}

type writer func(p []byte) (int, syscall.Errno)
