//go:build linux

package linux

import "syscall"

// machineName is how uname calls the architecture.
const machineName = "x86_64"

// Numbers of calls that differ between architectures and that package syscall does not have for
// all of them.
const (
	numberFstatat       = syscall.SYS_NEWFSTATAT
	numberRenameat2     = 316
	numberGetrandom     = 318
	numberSyncRange     = syscall.SYS_SYNC_FILE_RANGE
	numberStatx         = 332
	numberCopyFileRange = 326
	numberMemfdCreate   = 319
)

// These calls have a newer form that all architectures have.
var _ = register(map[uintptr]handler{
	syscall.SYS_OPEN:     newer(syscall.SYS_OPENAT, current, 0, 1, 2),
	syscall.SYS_STAT:     newer(numberFstatat, current, 0, 1, uintptr(0)),
	syscall.SYS_LSTAT:    newer(numberFstatat, current, 0, 1, uintptr(atNoFollow)),
	syscall.SYS_ACCESS:   newer(syscall.SYS_FACCESSAT, current, 0, 1),
	syscall.SYS_MKDIR:    newer(syscall.SYS_MKDIRAT, current, 0, 1),
	syscall.SYS_RMDIR:    newer(syscall.SYS_UNLINKAT, current, 0, uintptr(atRemoveDirectory)),
	syscall.SYS_UNLINK:   newer(syscall.SYS_UNLINKAT, current, 0, uintptr(0)),
	syscall.SYS_RENAME:   newer(syscall.SYS_RENAMEAT, current, 0, current, 1),
	syscall.SYS_LINK:     newer(syscall.SYS_LINKAT, current, 0, current, 1, uintptr(0)),
	syscall.SYS_SYMLINK:  newer(syscall.SYS_SYMLINKAT, 0, current, 1),
	syscall.SYS_READLINK: newer(syscall.SYS_READLINKAT, current, 0, 1, 2),
	syscall.SYS_CHMOD:    newer(syscall.SYS_FCHMODAT, current, 0, 1),
	syscall.SYS_CHOWN:    newer(syscall.SYS_FCHOWNAT, current, 0, 1, 2, uintptr(0)),
	syscall.SYS_LCHOWN:   newer(syscall.SYS_FCHOWNAT, current, 0, 1, 2, uintptr(atNoFollow)),
})

// current stands for paths that begin at the working directory.
const current = ^uintptr(-atCurrent - 1)

// newer returns a handler that makes another call. Each of its arguments is a value, or the number
// of an argument of the first call.
func newer(number uintptr, arguments ...any) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		other := Call{Number: number, StackTop: c.StackTop, Remote: c.Remote}
		for i, argument := range arguments {
			switch a := argument.(type) {
			case uintptr:
				other.Args[i] = a
			case int:
				other.Args[i], other.OnStack[i] = c.Args[a], c.OnStack[a]
			}
		}
		defer other.finish()
		return calls[number](k, &other)
	}
}
