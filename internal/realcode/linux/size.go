//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"syscall"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
)

var _ = register(table{
	"ftruncate": full(onFile(syscall.EINVAL, (*Kernel).ftruncate)),
	"truncate":  full((*Kernel).truncate),
	"fallocate": partly(onFile(syscall.ENODEV, (*Kernel).fallocate),
		"It knows `KEEP_SIZE`, `PUNCH_HOLE` and `ZERO_RANGE`. Reservations are durable at once."),
})

func (k *Kernel) ftruncate(c *Call, d *descriptor, f *file) (uintptr, syscall.Errno) {
	if !d.writable() || f.node.Mode.IsDir() {
		return 0, syscall.EINVAL
	}
	return 0, k.resizeAndNotify(f.node, int64(c.Args[1]))
}

func (k *Kernel) truncate(c *Call) (uintptr, syscall.Errno) {
	size := int64(c.Args[1])
	if size < 0 {
		return 0, syscall.EINVAL
	}
	node, errno := k.existing(atCurrent, c.String(0), 0)
	switch {
	case errno != 0:
		return 0, errno
	case node.Mode.IsDir():
		return 0, syscall.EISDIR
	case node.Mode.Type() != 0:
		return 0, syscall.EINVAL
	}
	if errno := cmp.Or(k.permit(node, mayWrite), ungenerate(node)); errno != 0 {
		return 0, errno
	}
	return 0, k.resizeAndNotify(node, size)
}

func (k *Kernel) resizeAndNotify(node *simdisk.Inode, size int64) syscall.Errno {
	errno := k.resize(node, size)
	if errno == 0 {
		k.notifyUse(node, syscall.IN_MODIFY)
	}
	return errno
}

func (k *Kernel) resize(node *simdisk.Inode, size int64) syscall.Errno {
	if size < 0 {
		return syscall.EINVAL
	}
	if size > k.largestSize() && size > node.Size() {
		return syscall.EFBIG
	}
	k.host.Point(opkind.BeforeTruncate)
	err := node.Truncate(size)
	if err == nil {
		k.modified(node)
	}
	k.host.Point(opkind.AfterTruncate)
	return failure(err)
}

// fallocate reserves or frees blocks. If the disk fills up, those that it has found stay reserved, as on ext4.
func (k *Kernel) fallocate(c *Call, d *descriptor, f *file) (uintptr, syscall.Errno) {
	_, errno := k.allocate(c, d, f)
	if errno == 0 {
		k.notifyUse(f.node, syscall.IN_MODIFY)
	}
	return 0, errno
}

func (k *Kernel) allocate(c *Call, d *descriptor, f *file) (uintptr, syscall.Errno) {
	const keepSize, punchHole, zeroRange = 1, 2, 0x10
	mode, offset, length := c.Int(1), int64(c.Args[2]), int64(c.Args[3])
	switch {
	case offset < 0 || length <= 0:
		return 0, syscall.EINVAL
	case mode&^(keepSize|zeroRange) != 0 && mode != punchHole|keepSize:
		return 0, syscall.EOPNOTSUPP
	case !d.writable():
		return 0, syscall.EBADF
	case offset > largestFile-length:
		return 0, syscall.EFBIG
	}
	node, end := f.node, offset+length
	if mode&(punchHole|zeroRange) != 0 {
		k.host.Point(opkind.BeforeWrite)
		err := node.Punch(offset, end, mode&punchHole == 0)
		if err == nil {
			k.modified(f.node)
		}
		k.host.Point(opkind.AfterWrite)
		if err != nil || mode&punchHole != 0 {
			return 0, failure(err)
		}
	}
	size := f.node.Size()
	if mode&keepSize != 0 || end <= size {
		return 0, failure(node.Allocate(offset, end, mode&keepSize == 0))
	}
	if end > k.largestSize() {
		return 0, syscall.EFBIG
	}
	k.host.Point(opkind.BeforeTruncate)
	err := node.Allocate(offset, end, true)
	if f.node.Size() != size {
		k.modified(f.node)
	}
	k.host.Point(opkind.AfterTruncate)
	return 0, failure(err)
}
