//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"hash/fnv"
	"math"
	"syscall"
)

// names are those of the calls that differ in what they do. Others are shown by their number.
var names = map[uintptr]string{
	syscall.SYS_ACCEPT4: "accept4", syscall.SYS_BIND: "bind", syscall.SYS_CLOSE: "close", syscall.SYS_CONNECT: "connect", syscall.SYS_DUP: "dup",
	syscall.SYS_FALLOCATE: "fallocate", syscall.SYS_FCNTL: "fcntl", syscall.SYS_FDATASYNC: "fdatasync", syscall.SYS_FLOCK: "flock",
	syscall.SYS_FSTAT: "fstat", syscall.SYS_FSYNC: "fsync", syscall.SYS_FTRUNCATE: "ftruncate", syscall.SYS_GETDENTS64: "getdents64",
	syscall.SYS_GETPEERNAME: "getpeername", syscall.SYS_GETSOCKNAME: "getsockname", syscall.SYS_GETSOCKOPT: "getsockopt", syscall.SYS_LISTEN: "listen",
	syscall.SYS_LSEEK: "lseek", syscall.SYS_MKDIRAT: "mkdirat", syscall.SYS_MMAP: "mmap", syscall.SYS_MREMAP: "mremap", syscall.SYS_MSYNC: "msync",
	syscall.SYS_MUNMAP: "munmap", syscall.SYS_OPENAT: "openat", syscall.SYS_PREAD64: "pread64", syscall.SYS_PWRITE64: "pwrite64", syscall.SYS_READ: "read",
	syscall.SYS_RECVFROM: "recvfrom", syscall.SYS_RENAMEAT: "renameat", syscall.SYS_SENDTO: "sendto", syscall.SYS_SETSOCKOPT: "setsockopt",
	syscall.SYS_SHUTDOWN: "shutdown", syscall.SYS_SOCKET: "socket", syscall.SYS_UNLINKAT: "unlinkat", syscall.SYS_WRITE: "write", syscall.SYS_WRITEV: "writev",
	numberFstatat: "newfstatat", numberGetrandom: "getrandom", numberRenameat2: "renameat2",
}

// Name returns the name of a call.
func (c *Call) Name() string {
	if name := names[c.Number]; name != "" {
		return name
	}
	return fmt.Sprint("call ", c.Number)
}

// Description returns what is comparable of the arguments: small numbers, paths, and a hash of written
// data.
func (c *Call) Description() string {
	switch c.Number {
	case syscall.SYS_OPENAT, syscall.SYS_MKDIRAT, syscall.SYS_UNLINKAT, numberFstatat:
		return c.String(1)
	case syscall.SYS_RENAMEAT, numberRenameat2:
		return c.String(1) + " to " + c.String(3)
	case syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_SENDTO:
		if c.Int(0) <= 2 {
			return fmt.Sprintf("%d, %d bytes", c.Int(0), c.Args[2]) // logs may have addresses
		}
		data := fnv.New32a()
		data.Write(c.Written())
		return fmt.Sprintf("%d, %d bytes with hash %08x", c.Int(0), c.Args[2], data.Sum32())
	case syscall.SYS_MMAP, syscall.SYS_MUNMAP, syscall.SYS_MREMAP, syscall.SYS_MSYNC, syscall.SYS_MADVISE:
		return fmt.Sprintf("%d bytes", c.Args[1])
	}
	if c.Args[0] > math.MaxUint16 {
		return "" // it is an address
	}
	return fmt.Sprint(c.Args[0])
}

// Written returns the data that a call writes, nil for other calls. They are valid until the call
// is answered.
func (c *Call) Written() []byte {
	switch c.Number {
	case syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_SENDTO:
		return c.memory(c.pointer(1), int(c.Args[2]))
	}
	return nil
}

// Repeatable reports whether the result of the call is the same in each run: addresses are not.
func (c *Call) Repeatable() bool {
	return c.Number != syscall.SYS_MMAP && c.Number != syscall.SYS_MREMAP
}
