//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"hash/fnv"
	"math"
	"strings"
	"syscall"
)

// Name returns the name of a call.
func (c *Call) Name() string {
	if c.Number < mostCalls && callNames[c.Number] != "" {
		return callNames[c.Number]
	}
	return fmt.Sprint("call ", c.Number)
}

// Description returns what is comparable of the arguments: small numbers, paths, and a hash of written
// data.
func (c *Call) Description() string {
	switch c.Number {
	case syscall.SYS_OPENAT, syscall.SYS_MKDIRAT, syscall.SYS_UNLINKAT, numberFstatat:
		return c.stringOrEmpty(1)
	case syscall.SYS_RENAMEAT, numberRenameat2:
		return c.stringOrEmpty(1) + " to " + c.stringOrEmpty(3)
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
		if c.Args[1] != 0 {
			return c.memory(c.pointer(1), int(c.Args[2]))
		}
	}
	return nil
}

// Writes reports whether a call writes to the descriptor in its first argument, and returns a number of bytes.
func (c *Call) Writes() bool {
	switch c.Number {
	case syscall.SYS_WRITE, syscall.SYS_PWRITE64, syscall.SYS_WRITEV, syscall.SYS_PWRITEV:
		return true
	}
	return false
}

// Repeatable reports whether the result of a call is the same in each run. Addresses are not. Nor are the lengths of
// what a native program reads about the directory of its script, which differs from one checkout to the next.
func (k *Kernel) Repeatable(c *Call) bool {
	if k.installation != nil && (c.Number == syscall.SYS_GETDENTS64 || strings.HasPrefix(c.Name(), "readlink")) {
		return false
	}
	return c.Number != syscall.SYS_MMAP && c.Number != syscall.SYS_MREMAP
}
