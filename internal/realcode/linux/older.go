//go:build linux && (amd64 || arm64)

package linux

import "syscall"

// Only amd64 has these calls. They have a newer form that all architectures have.
var _ = register(table{
	"open":      partly(newer(syscall.SYS_OPENAT, current, 0, 1, 2), "See `openat`."),
	"stat":      partly(newer(numberFstatat, current, 0, 1, uintptr(0)), "See `newfstatat`."),
	"lstat":     partly(newer(numberFstatat, current, 0, 1, uintptr(atNoFollow)), "See `newfstatat`."),
	"access":    full(newer(syscall.SYS_FACCESSAT, current, 0, 1)),
	"mkdir":     full(newer(syscall.SYS_MKDIRAT, current, 0, 1)),
	"rmdir":     full(newer(syscall.SYS_UNLINKAT, current, 0, uintptr(atRemoveDirectory))),
	"unlink":    full(newer(syscall.SYS_UNLINKAT, current, 0, uintptr(0))),
	"rename":    full(newer(syscall.SYS_RENAMEAT, current, 0, current, 1)),
	"link":      full(newer(syscall.SYS_LINKAT, current, 0, current, 1, uintptr(0))),
	"symlink":   full(newer(syscall.SYS_SYMLINKAT, 0, current, 1)),
	"readlink":  full(newer(syscall.SYS_READLINKAT, current, 0, 1, 2)),
	"chmod":     full(newer(syscall.SYS_FCHMODAT, current, 0, 1)),
	"chown":     full(newer(syscall.SYS_FCHOWNAT, current, 0, 1, 2, uintptr(0))),
	"creat":     full(newer(syscall.SYS_OPENAT, current, 0, uintptr(syscall.O_CREAT|syscall.O_WRONLY|syscall.O_TRUNC), 1)),
	"mknod":     partly(newer(syscall.SYS_MKNODAT, current, 0, 1, 2), "See `mknodat`."),
	"pipe":      full(newer(syscall.SYS_PIPE2, 0, uintptr(0))),
	"utime":     full((*Kernel).utime),
	"utimes":    full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) { return 0, k.utimes(c, atCurrent, 0) }),
	"futimesat": full(func(k *Kernel, c *Call) (uintptr, syscall.Errno) { return 0, k.utimes(c, c.Int(0), 1) }),
	"lchown":    full(newer(syscall.SYS_FCHOWNAT, current, 0, 1, 2, uintptr(atNoFollow))),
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
		return other.answer(k, calls[number])
	}
}

func (k *Kernel) utime(c *Call) (uintptr, syscall.Errno) {
	times := [2]syscall.Timespec{{Nsec: timeNow}, {Nsec: timeNow}}
	if c.Args[1] != 0 {
		seconds := passed[[2]int64](c, c.pointer(1))
		times = [2]syscall.Timespec{{Sec: seconds[0]}, {Sec: seconds[1]}}
	}
	return 0, k.setTimes(atCurrent, c.String(0), 0, times)
}

// utimes has its path at an argument, and the times at the next.
func (k *Kernel) utimes(c *Call, directory, arg int) syscall.Errno {
	times := [2]syscall.Timespec{{Nsec: timeNow}, {Nsec: timeNow}}
	if c.Args[arg+1] != 0 {
		for i, t := range passed[[2]syscall.Timeval](c, c.pointer(arg+1)) {
			if t.Usec < 0 || t.Usec >= 1e6 {
				return syscall.EINVAL
			}
			times[i] = syscall.Timespec{Sec: t.Sec, Nsec: 1000 * t.Usec}
		}
	}
	if c.Args[arg] == 0 && directory != atCurrent {
		return k.setTimes(directory, "", atEmptyPath, times)
	}
	return k.setTimes(directory, c.String(arg), 0, times)
}
