//go:build linux && (amd64 || arm64)

package linux

import "syscall"

const vectorFlagsNote = "Every flag fails with `EOPNOTSUPP`, as unknown flags do on Linux."

var _ = register(table{
	"preadv2":  partly(withoutFlags(syscall.SYS_READV, syscall.SYS_PREADV), vectorFlagsNote),
	"pwritev2": partly(withoutFlags(syscall.SYS_WRITEV, syscall.SYS_PWRITEV), vectorFlagsNote),
})

// withoutFlags returns a handler that makes the older call for the position of the descriptor or for an offset.
func withoutFlags(atPosition, atOffset uintptr) handler {
	return func(k *Kernel, c *Call) (uintptr, syscall.Errno) {
		switch {
		case c.Int(5) != 0:
			return 0, syscall.EOPNOTSUPP
		case int64(c.Args[3]) == -1:
			return calls[atPosition](k, c)
		}
		return calls[atOffset](k, c)
	}
}
