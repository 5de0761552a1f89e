//go:build linux && (amd64 || arm64)

package linux

import "syscall"

var _ = register(table{
	"fsync":           full(onFile(syscall.EINVAL, (*Kernel).fsync)),
	"fdatasync":       full(onFile(syscall.EINVAL, (*Kernel).fsync)),
	"sync":            full((*Kernel).sync),
	"sync_file_range": full(onFile(syscall.ESPIPE, (*Kernel).syncRange)),
	"syncfs":          full((*Kernel).syncfs),
	"fadvise64":       full(onFile(syscall.ESPIPE, (*Kernel).fadvise)),
	"readahead":       full(onFile(syscall.EINVAL, (*Kernel).readahead)),
})

func (k *Kernel) fsync(_ *Call, _ *descriptor, f *file) (uintptr, syscall.Errno) {
	k.host.Point("sync")
	err := f.node.Sync()
	k.host.Point("sync done")
	return 0, failure(err)
}

func (k *Kernel) sync(*Call) (uintptr, syscall.Errno) {
	_ = k.syncDisk() // Linux does not report its errors
	return 0, 0
}

func (k *Kernel) syncfs(c *Call) (uintptr, syscall.Errno) {
	switch d := k.descriptor(c.Int(0)); {
	case d == nil || d.flags&pathOnly != 0:
		return 0, syscall.EBADF
	case d.inode() == nil: // sockets and pipes are on other file systems
		return 0, 0
	}
	return 0, k.syncDisk()
}

// syncDisk makes the whole disk durable.
func (k *Kernel) syncDisk() syscall.Errno {
	k.host.Point("sync")
	disk := k.host.Disk()
	err := disk.Root().Sync()
	if err == nil {
		disk.WriteBack()
		disk.WriteBack()
	}
	k.host.Point("sync done")
	return failure(err)
}

// syncRange changes nothing: sync_file_range starts to write data, but does not make it durable.
func (k *Kernel) syncRange(c *Call, _ *descriptor, _ *file) (uintptr, syscall.Errno) {
	const flags = 7
	if offset, length := int64(c.Args[1]), int64(c.Args[2]); c.Args[3]&^flags != 0 || offset < 0 || offset+length < offset {
		return 0, syscall.EINVAL
	}
	return 0, 0
}

// fadvise changes nothing that a program could see.
func (k *Kernel) fadvise(c *Call, _ *descriptor, _ *file) (uintptr, syscall.Errno) {
	const lastAdvice = 5
	if int64(c.Args[2]) < 0 || uint32(c.Args[3]) > lastAdvice {
		return 0, syscall.EINVAL
	}
	return 0, 0
}

func (k *Kernel) readahead(_ *Call, d *descriptor, f *file) (uintptr, syscall.Errno) {
	switch {
	case !d.readable():
		return 0, syscall.EBADF
	case !f.node.Mode.IsRegular():
		return 0, syscall.EINVAL
	}
	return 0, 0
}
