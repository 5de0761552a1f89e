//go:build linux && (amd64 || arm64)

package linux

import (
	"math"
	"slices"
	"syscall"
	"unsafe"

	"seedbed.example/internal/core/opkind"
	"seedbed.example/internal/core/simdisk"
)

// A program's mappings are real ones. A mapped file is a memfd of the real kernel, which takes the
// place of the disk's contents as long as the file is mapped. So all of its mappings, and the
// calls that read and write it, see the same bytes.

// real calls the real kernel. A machine's calls by other functions of package syscall would come
// back to this one.
func real(number uintptr, a1, a2, a3, a4, a5, a6 uintptr) (uintptr, syscall.Errno) {
	result, _, errno := syscall.RawSyscall6(number, a1, a2, a3, a4, a5, a6)
	return result, errno
}

// A mapping is a part of the program's memory that it has mapped.
type mapping struct {
	from, to uintptr
	file     *mappedFile // nil if it is anonymous
	opened   *descriptor // that it was made with, which stays open
	offset   int64       // in the file
	path     string      // of a file of the installation, which needs none of the two fields above
	shared   bool        // stores reach the file
	remote   bool        // in another process, which unmaps it when the program ends
}

// part returns the part of a mapping within [from, to). It is empty if from is not less than to.
func (m mapping) part(from, to uintptr) mapping {
	from, to = max(m.from, from), min(m.to, to)
	m.offset += int64(from - m.from)
	m.from, m.to = from, to
	return m
}

func (m mapping) empty() bool { return m.from >= m.to }

// pages rounds a length up to whole pages.
func pages(length uintptr) uintptr { return (length + pageSize - 1) &^ (pageSize - 1) }

// A mappedFile is a simdisk.Memory in a memfd. The simulator reads and writes it by calls: to map it
// too would cost a page fault for each page.
type mappedFile struct {
	node       *simdisk.Inode
	descriptor uintptr
	writable   bool // the program may have changed it
}

const pageSize = 4096

// ReadAt implements [simdisk.Memory].
func (f *mappedFile) ReadAt(p []byte, offset int) { f.transfer(syscall.SYS_PREAD64, p, offset) }

// WriteAt implements [simdisk.Memory].
func (f *mappedFile) WriteAt(p []byte, offset int) { f.transfer(syscall.SYS_PWRITE64, p, offset) }

func (f *mappedFile) transfer(call uintptr, p []byte, offset int) {
	for len(p) > 0 {
		start := unsafe.Pointer(unsafe.SliceData(p))
		n, _, errno := syscall.RawSyscall6(call, f.descriptor, uintptr(start), uintptr(len(p)), uintptr(offset), 0, 0)
		if errno != 0 {
			panic("linux: no memory for a mapped file: " + errno.Error())
		}
		p, offset = p[n:], offset+int(n)
	}
}

// Used implements [simdisk.Memory].
func (f *mappedFile) Used(offset int) (from, to int) {
	const seekData, seekHole = 3, 4
	if !f.writable {
		return math.MaxInt, math.MaxInt
	}
	start, errno := real(syscall.SYS_LSEEK, f.descriptor, uintptr(offset), seekData, 0, 0, 0)
	if errno != 0 {
		return math.MaxInt, math.MaxInt
	}
	end, _ := real(syscall.SYS_LSEEK, f.descriptor, start, seekHole, 0, 0, 0)
	return int(start), int(end)
}

// Clear implements [simdisk.Memory].
func (f *mappedFile) Clear(from, to int) {
	const keepSize, punchHole = 1, 2
	real(syscall.SYS_FALLOCATE, f.descriptor, keepSize|punchHole, uintptr(from), uintptr(to-from), 0, 0)
}

// newMappedFile moves the contents of a file to memory.
func newMappedFile(node *simdisk.Inode) (*mappedFile, syscall.Errno) {
	const closeOnExec = 1
	name := [...]byte{'f', 'i', 'l', 'e', 0}
	descriptor, _, errno := syscall.RawSyscall6(numberMemfdCreate, uintptr(unsafe.Pointer(&name)), closeOnExec, 0, 0, 0, 0)
	if errno != 0 {
		return nil, errno
	}
	f := &mappedFile{node: node, descriptor: descriptor}
	if _, errno := real(syscall.SYS_FTRUNCATE, descriptor, largestFile, 0, 0, 0, 0); errno != 0 {
		real(syscall.SYS_CLOSE, descriptor, 0, 0, 0, 0, 0)
		return nil, errno
	}
	node.Map(f)
	return f, 0
}

// release gives the contents back to the disk.
func (f *mappedFile) release() {
	f.node.Unmap()
	real(syscall.SYS_CLOSE, f.descriptor, 0, 0, 0, 0, 0)
}

const neverSwaps = "It does not check its arguments. A machine never swaps."

var _ = register(table{
	"mmap": partly((*Kernel).mmap,
		"An access beyond the end of the file does not fault, and a store does not change its time of modification. "+
			"If a store needs a block of a full disk, `SIGBUS` ends the program at its next system call."),
	"munmap":     full((*Kernel).munmap),
	"mremap":     full((*Kernel).mremap),
	"msync":      full((*Kernel).msync),
	"mincore":    partly((*Kernel).mincore, "Each page that is mapped counts as being in memory."),
	"madvise":    full((*Kernel).madvise),
	"mprotect":   full((*Kernel).mprotect),
	"mlock":      partly(constant(0), neverSwaps),
	"mlockall":   partly(constant(0), neverSwaps),
	"munlockall": partly(constant(0), neverSwaps),
	"munlock":    partly(constant(0), neverSwaps),
})

// passOn lets the real kernel answer a call about the program's memory.
func passOn(_ *Kernel, c *Call) (uintptr, syscall.Errno) {
	return c.real(c.Number, c.Args, false)
}

func (k *Kernel) mmap(c *Call) (uintptr, syscall.Errno) {
	length, protection, flags, offset := c.Args[1], c.Int(2), c.Int(3), int64(c.Args[5])
	m := mapping{offset: offset, shared: flags&syscall.MAP_SHARED != 0, remote: c.Remote != nil}
	descriptor := c.Args[4]
	if flags&syscall.MAP_ANON == 0 {
		d := k.descriptor(c.Int(4))
		if d == nil {
			return 0, syscall.EBADF
		}
		if offset < 0 || offset%pageSize != 0 || length == 0 {
			return 0, syscall.EINVAL
		}
		if f, ok := d.object.(*readOnlyFile); ok && isInstalled(f.node) {
			return k.mapInstalled(c, f.node)
		}
		m.opened = d
		f, errno := mayMap(d, protection, flags)
		if errno != 0 {
			return 0, errno
		}
		if m.file, errno = k.memoryOf(f.node); errno != 0 {
			return 0, errno
		}
		descriptor = m.file.descriptor
	}
	if m.file != nil && m.shared && protection&syscall.PROT_WRITE != 0 {
		m.file.writable = true
	}
	flags &^= syscall.MAP_POPULATE // a program may map far more than the file has
	args := [6]uintptr{c.Args[0], length, uintptr(protection), uintptr(flags), descriptor, uintptr(offset)}
	var address uintptr
	var errno syscall.Errno
	if m.file == nil && !m.remote && args[0] == 0 && flags&syscall.MAP_FIXED == 0 {
		address, errno = mapAligned(args)
	} else {
		address, errno = c.real(syscall.SYS_MMAP, args, m.file != nil)
	}
	if errno == 0 {
		m.from, m.to = address, address+pages(length)
		k.forget(m.from, m.to) // if the program gave a fixed address
		k.mappings = append(k.mappings, m)
		if m.opened != nil && !slices.Contains(k.mapped, m.opened) {
			k.mapped = append(k.mapped, m.opened)
			m.opened.copies++
		}
	}
	k.releaseUnmapped()
	return address, errno
}

// mapAligned makes an anonymous mapping at a multiple of the largest power of two that fits into it. Allocators map too
// much and unmap what is not aligned, so otherwise the real kernel's address would decide how many calls they make.
func mapAligned(a [6]uintptr) (uintptr, syscall.Errno) {
	const largest = 64 << 20
	length, alignment := pages(a[1]), uintptr(pageSize)
	for alignment < largest && 2*alignment <= length {
		alignment *= 2
	}
	extra := alignment - pageSize
	if extra == 0 || length+extra < length {
		return real(syscall.SYS_MMAP, a[0], a[1], a[2], a[3], a[4], a[5])
	}
	from, errno := real(syscall.SYS_MMAP, 0, length+extra, a[2], a[3], a[4], a[5])
	if errno != 0 {
		return from, errno
	}
	address := (from + extra) &^ (alignment - 1)
	real(syscall.SYS_MUNMAP, from, address-from, 0, 0, 0, 0) // one of the two may be empty, and fail
	real(syscall.SYS_MUNMAP, address+length, from+extra-address, 0, 0, 0, 0)
	return address, 0
}

func (k *Kernel) mprotect(c *Call) (uintptr, syscall.Errno) {
	from, to := c.Args[0], c.Args[0]+pages(c.Args[1])
	if c.Int(2)&syscall.PROT_WRITE == 0 || from%pageSize != 0 {
		return passOn(k, c)
	}

	// The real kernel knows only the memfd, which is always open for writing.
	refusedAt := to
	for _, m := range k.mappings {
		part := m.part(from, to)
		switch {
		case part.empty() || m.file == nil || !m.shared:
		case m.opened.writable():
			m.file.writable = true
		default:
			refusedAt = min(refusedAt, part.from)
		}
	}
	if refusedAt == to {
		return passOn(k, c)
	}

	// Linux changes the mappings one after another, so those before the refused one stay changed.
	if _, errno := c.real(c.Number, [6]uintptr{from, refusedAt - from, c.Args[2]}, false); errno != 0 {
		return 0, errno
	}
	return 0, syscall.EACCES
}

// madvise refuses to punch a hole through a mapping that may not write to its file, which the real kernel can't know.
func (k *Kernel) madvise(c *Call) (uintptr, syscall.Errno) {
	from, to := c.Args[0], c.Args[0]+pages(c.Args[1])
	if c.Int(2) != syscall.MADV_REMOVE || from%pageSize != 0 {
		return passOn(k, c)
	}
	for _, m := range k.mappings {
		switch {
		case m.part(from, to).empty() || m.file == nil || !m.shared:
		case m.opened.writable():
			m.file.writable = true
		default:
			return 0, syscall.EACCES
		}
	}
	return passOn(k, c)
}

// mincore does not ask the real kernel which pages are in memory, since that differs from run to run.
func (k *Kernel) mincore(c *Call) (uintptr, syscall.Errno) {
	from, length := c.Args[0], c.Args[1]
	if from%pageSize != 0 {
		return 0, syscall.EINVAL
	}
	if length > math.MaxInt {
		return 0, syscall.ENOMEM
	}
	// The kernel does not know the heap of Go. This call does nothing, but fails if a page is not mapped.
	if _, errno := c.real(syscall.SYS_MSYNC, [6]uintptr{from, length, syscall.MS_ASYNC}, false); errno != 0 {
		return 0, errno
	}
	c.store(c.pointer(2), slices.Repeat([]byte{1}, int(pages(length)/pageSize)))
	return 0, 0
}

// mayMap checks whether a descriptor was opened for a mapping.
func mayMap(d *descriptor, protection, flags int) (*file, syscall.Errno) {
	f, ok := d.object.(*file)
	switch {
	case d.flags&pathOnly != 0:
		return nil, syscall.EBADF
	case !d.readable(), flags&syscall.MAP_SHARED != 0 && protection&syscall.PROT_WRITE != 0 && !d.writable():
		return nil, syscall.EACCES
	case !ok || f.node.Mode.IsDir():
		return nil, syscall.ENODEV
	}
	return f, 0
}

// memoryOf returns the memory of a file. It is one for all mappings.
func (k *Kernel) memoryOf(node *simdisk.Inode) (*mappedFile, syscall.Errno) {
	for _, f := range k.mappedFiles {
		if f.node == node {
			return f, 0
		}
	}
	f, errno := newMappedFile(node)
	if errno == 0 {
		k.mappedFiles = append(k.mappedFiles, f)
	}
	return f, errno
}

// forget notes that the addresses [from, to) are not mapped any more.
func (k *Kernel) forget(from, to uintptr) {
	var rest []mapping
	for _, m := range k.mappings {
		for _, part := range []mapping{m.part(0, from), m.part(to, math.MaxUint)} {
			if !part.empty() {
				rest = append(rest, part)
			}
		}
	}
	k.mappings = rest
}

// releaseUnmapped gives the contents of files back that have no mapping.
func (k *Kernel) releaseUnmapped() {
	k.mapped = slices.DeleteFunc(k.mapped, func(d *descriptor) bool {
		if slices.ContainsFunc(k.mappings, func(m mapping) bool { return m.opened == d }) {
			return false
		}
		k.release(d)
		return true
	})
	k.mappedFiles = slices.DeleteFunc(k.mappedFiles, func(f *mappedFile) bool {
		for _, p := range k.processes {
			if slices.ContainsFunc(p.mappings, func(m mapping) bool { return m.file == f }) {
				return false
			}
		}
		f.release()
		return true
	})
}

func (k *Kernel) munmap(c *Call) (uintptr, syscall.Errno) {
	_, errno := passOn(k, c)
	if errno == 0 {
		k.forget(c.Args[0], c.Args[0]+pages(c.Args[1]))
		k.releaseUnmapped()
	}
	return 0, errno
}

func (k *Kernel) mremap(c *Call) (uintptr, syscall.Errno) {
	from := c.Args[0]
	i := slices.IndexFunc(k.mappings, func(m mapping) bool { return !m.part(from, from+1).empty() })
	if i < 0 {
		return 0, syscall.EFAULT
	}
	moved := k.mappings[i].part(from, math.MaxUint)
	address, errno := passOn(k, c)
	if errno == 0 {
		k.forget(from, from+pages(c.Args[1]))
		moved.from, moved.to = address, address+pages(c.Args[2])
		k.forget(moved.from, moved.to)
		k.mappings = append(k.mappings, moved)
	}
	return address, errno
}

func (k *Kernel) msync(c *Call) (uintptr, syscall.Errno) {
	const asynchronous, invalidate, synchronous = 1, 2, 4
	from, flags := c.Args[0], c.Int(2)
	to := from + pages(c.Args[1])
	if from%pageSize != 0 || flags&^(asynchronous|invalidate|synchronous) != 0 || flags&(asynchronous|synchronous) == asynchronous|synchronous {
		return 0, syscall.EINVAL
	}
	found := uintptr(0)
	var parts []mapping
	for _, m := range k.mappings {
		if m = m.part(from, to); !m.empty() {
			found += m.to - m.from
			parts = append(parts, m)
		}
	}
	if found < to-from {
		return 0, syscall.ENOMEM
	}
	if flags&synchronous == 0 {
		return 0, 0
	}
	k.host.Point(opkind.BeforeSync)
	var err error
	for _, m := range parts {
		if m.file != nil && m.shared && m.opened.writable() && err == nil { // Linux syncs through no other mapping
			err = m.opened.object.(*file).sync(m.offset, m.offset+int64(m.to-m.from), false)
		}
	}
	k.host.Point(opkind.AfterSync)
	return 0, failure(err)
}

// Close ends the program's process. Its files keep what it has written, also through mappings.
func (k *Kernel) Close() {
	k.locks = locks{} // nobody waits for them any more
	for _, m := range k.mappings {
		if !m.remote {
			real(syscall.SYS_MUNMAP, m.from, m.to-m.from, 0, 0, 0, 0)
		}
	}
	for _, p := range k.processes {
		p.unmapAll()
	}
	if k.working != nil {
		k.host.Disk().Overdrawn() // the next process is not to blame
	}
}

// unmapAll forgets the mappings of a process that has ended.
func (k *Kernel) unmapAll() {
	k.mappings = nil
	k.releaseUnmapped()
}
