//go:build linux && (amd64 || arm64)

package linux

import "syscall"

// Only amd64 has these calls. They have a newer form that all architectures have.
var _ = register(table{
	"open":     full(newer(syscall.SYS_OPENAT, current, 0, 1, 2)),
	"stat":     full(newer(numberFstatat, current, 0, 1, uintptr(0))),
	"lstat":    full(newer(numberFstatat, current, 0, 1, uintptr(atNoFollow))),
	"access":   full(newer(syscall.SYS_FACCESSAT, current, 0, 1)),
	"mkdir":    full(newer(syscall.SYS_MKDIRAT, current, 0, 1)),
	"rmdir":    full(newer(syscall.SYS_UNLINKAT, current, 0, uintptr(atRemoveDirectory))),
	"unlink":   full(newer(syscall.SYS_UNLINKAT, current, 0, uintptr(0))),
	"rename":   full(newer(syscall.SYS_RENAMEAT, current, 0, current, 1)),
	"link":     full(newer(syscall.SYS_LINKAT, current, 0, current, 1, uintptr(0))),
	"symlink":  full(newer(syscall.SYS_SYMLINKAT, 0, current, 1)),
	"readlink": full(newer(syscall.SYS_READLINKAT, current, 0, 1, 2)),
	"chmod":    full(newer(syscall.SYS_FCHMODAT, current, 0, 1)),
	"chown":    full(newer(syscall.SYS_FCHOWNAT, current, 0, 1, 2, uintptr(0))),
	"lchown":   full(newer(syscall.SYS_FCHOWNAT, current, 0, 1, 2, uintptr(atNoFollow))),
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
