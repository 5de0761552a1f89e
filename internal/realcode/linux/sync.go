//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"math"
	"syscall"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/storage"
)

var _ = register(table{
	"fsync":           full(onFile(syscall.EINVAL, (*Kernel).fsync)),
	"fdatasync":       full(onFile(syscall.EINVAL, (*Kernel).fsync)),
	"sync":            full((*Kernel).sync),
	"sync_file_range": full(onFile(syscall.ESPIPE, (*Kernel).syncRange)),
	"syncfs":          full((*Kernel).syncfs),
	"fadvise64":       full(onFile(syscall.ESPIPE, (*Kernel).fadvise)),
	"readahead":       full(onFile(syscall.EINVAL, (*Kernel).readahead)),
})

func (k *Kernel) fsync(c *Call, _ *descriptor, f *file) (uintptr, syscall.Errno) {
	k.host.Point(opkind.BeforeSync)
	err := f.sync(0, math.MaxInt64, c.Number != syscall.SYS_FDATASYNC)
	k.host.Point(opkind.AfterSync)
	return 0, failure(err)
}

// sync syncs the bytes [from, to) of a file, with all its metadata or only what they need. Linux reports a failure to
// write data once to each open file of the inode.
func (f *file) sync(from, to int64, all bool) (err error) {
	node := f.node
	switch {
	case f.node.Mode.IsDir():
		return f.node.Sync()
	case f.failures != node.Failures():
		node.WriteOut(from, to)
	case all:
		err = node.SyncAll(from, to)
	default:
		err = f.node.SyncRange(from, to)
	}
	return cmp.Or(f.reportFailure(), err)
}

// reportFailure returns an error if writing the data of the file has failed since the last call.
func (f *file) reportFailure() error {
	failures := f.node.Failures()
	if f.failures == failures {
		return nil
	}
	f.failures = failures
	return storage.ErrIO
}

func (k *Kernel) sync(*Call) (uintptr, syscall.Errno) {
	_ = k.syncDisk() // Linux does not report its errors
	return 0, 0
}

func (k *Kernel) syncfs(c *Call) (uintptr, syscall.Errno) {
	d := k.descriptor(c.Int(0))
	if d == nil || d.flags&pathOnly != 0 {
		return 0, syscall.EBADF
	}
	if d.inode() == nil { // sockets and pipes are on other file systems
		return 0, 0
	}
	errno := k.syncDisk()

	// It reports a failure to write any file, once, and whether or not a sync of that file has reported it.
	f, isFile := d.object.(*file)
	failures := k.host.Disk().Failures()
	if isFile && f.diskFailures != failures {
		f.diskFailures, errno = failures, syscall.EIO
	}
	return 0, errno
}

// syncDisk makes the whole disk durable.
func (k *Kernel) syncDisk() syscall.Errno {
	k.host.Point(opkind.BeforeSync)
	disk := k.host.Disk()
	err := disk.Root().Sync()
	if err == nil {
		disk.WriteBack()
		disk.WriteBack()
	}
	k.host.Point(opkind.AfterSync)
	return failure(err)
}

// syncRange is sync_file_range, which starts to write data, but does not make it durable. If it waits, it reports a
// failure as a sync does, so the next sync succeeds.
func (k *Kernel) syncRange(c *Call, _ *descriptor, f *file) (uintptr, syscall.Errno) {
	const waitBefore, write, waitAfter = 1, 2, 4
	offset, length, flags := int64(c.Args[1]), int64(c.Args[2]), c.Args[3]
	if flags&^(waitBefore|write|waitAfter) != 0 || offset < 0 || offset+length < offset {
		return 0, syscall.EINVAL
	}
	if flags&waitBefore != 0 && f.reportFailure() != nil {
		return 0, syscall.EIO
	}
	end := offset + cmp.Or(length, math.MaxInt64-offset)
	switch flags &^ waitBefore {
	case write:
		f.node.Flush(offset, end)
	case write | waitAfter:
		f.node.AwaitFlush(offset, end)
	}
	if flags&waitAfter != 0 {
		return 0, failure(f.reportFailure())
	}
	return 0, 0
}

// fadvise changes nothing that a program could see, unless it evicts pages whose sync has failed.
func (k *Kernel) fadvise(c *Call, _ *descriptor, f *file) (uintptr, syscall.Errno) {
	const dontNeed, lastAdvice = 4, 5
	offset, length, advice := max(int64(c.Args[1]), 0), int64(c.Args[2]), uint32(c.Args[3])
	if length < 0 || advice > lastAdvice {
		return 0, syscall.EINVAL
	}
	if advice == dontNeed { // of whole pages only
		end := offset + min(cmp.Or(length, math.MaxInt64), math.MaxInt64-offset)
		f.node.Evict((min(offset, largestFile)+pageSize-1)&^(pageSize-1), end&^(pageSize-1), true)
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
