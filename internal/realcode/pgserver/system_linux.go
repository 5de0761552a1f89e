//seedbed:allow it runs a real server

package pgserver

import (
	"errors"
	"io"
	"os"
	"syscall"
	"time"
	"unsafe"
)

// inGroup returns the attributes of a process in the group of another one, or in a new group if that is 0.
func inGroup(leader, uid, gid int) *syscall.SysProcAttr {
	attributes := &syscall.SysProcAttr{Setpgid: true, Pgid: leader}
	if leader != 0 {
		attributes.Pdeathsig = syscall.SIGQUIT
	}
	if uid != os.Geteuid() {
		attributes.Credential = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
	}
	return attributes
}

func tryLock(f *os.File) bool {
	return syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) == nil
}

// tempDir returns where a server keeps its files. Each run makes and removes some, which is much faster in memory.
func tempDir() string {
	const inMemory, noExec, writable = "/dev/shm", 8, 2
	var fs syscall.Statfs_t
	if os.Getenv("TMPDIR") == "" && syscall.Statfs(inMemory, &fs) == nil && syscall.Access(inMemory, writable) == nil &&
		fs.Flags&noExec == 0 && fs.Bavail*uint64(fs.Bsize) > 2<<30 {
		return inMemory
	}
	return os.TempDir()
}

func isOwn(file os.FileInfo) bool { return int(file.Sys().(*syscall.Stat_t).Uid) == os.Geteuid() }

func exists(pid int) bool { return syscall.Kill(pid, 0) == nil }

func mapFile(f *os.File, size int) ([]byte, error) {
	// syscall.Mmap keeps its mappings in a variable of which machines get copies.
	address, _, errno := syscall.Syscall6(syscall.SYS_MMAP, 0, uintptr(size), syscall.PROT_READ|syscall.PROT_WRITE,
		syscall.MAP_SHARED, f.Fd(), 0)
	if errno != 0 {
		return nil, os.NewSyscallError("mmap", errno)
	}
	return unsafe.Slice(*(**byte)(unsafe.Pointer(&address)), size), nil
}

func unmap(memory []byte) {
	syscall.Syscall(syscall.SYS_MUNMAP, uintptr(unsafe.Pointer(&memory[0])), uintptr(len(memory)), 0)
}

const futexWait, futexWake = 0, 1

func wake(word *uint32) {
	syscall.RawSyscall(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(word)), futexWake, 1)
}

// awaitChange waits for some time while a word is 1.
func awaitChange(word *uint32, limit time.Duration) {
	timeout := syscall.NsecToTimespec(int64(limit))
	syscall.Syscall6(syscall.SYS_FUTEX, uintptr(unsafe.Pointer(word)), futexWait, 1,
		uintptr(unsafe.Pointer(&timeout)), 0, 0)
}

// A socket never blocks, and the runtime's poller does not know it.
type socket int

func dial(path string) (socket, error) {
	fd, err := syscall.Socket(syscall.AF_UNIX, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC|syscall.SOCK_NONBLOCK, 0)
	if err != nil {
		return 0, os.NewSyscallError("socket", err)
	}
	if err := syscall.Connect(fd, &syscall.SockaddrUnix{Name: path}); err != nil {
		syscall.Close(fd)
		return 0, os.NewSyscallError("connect", err)
	}
	return socket(fd), nil
}

// write returns how many bytes are gone. If the peer has ended, those are all.
func (s socket) write(data []byte) int {
	n, err := syscall.SendmsgN(int(s), data, nil, nil, syscall.MSG_NOSIGNAL)
	if err != nil && !errors.Is(err, syscall.EAGAIN) && !errors.Is(err, syscall.EINTR) {
		return len(data)
	}
	return max(n, 0)
}

func (s socket) Read(buffer []byte) (int, error) {
	if n, _ := syscall.Read(int(s), buffer); n > 0 {
		return n, nil
	}
	return 0, io.EOF
}

func (s socket) closeWrite() { syscall.Shutdown(int(s), syscall.SHUT_WR) }
func (s socket) close()      { syscall.Close(int(s)) }
