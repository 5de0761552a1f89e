//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"slices"
	"syscall"
)

// Programs go on without these calls, so that they miss them is no news.
var _ = register(map[uintptr]handler{
	numberCopyFileRange:  absent,
	numberStatx:          absent,
	numberPidfdOpen:      absent,
	syscall.SYS_SENDFILE: absent,
})

func absent(*Kernel, *Call) (uintptr, syscall.Errno) { return 0, syscall.ENOSYS }

// reportMissing writes to the program's standard error that it needs a call that does not exist.
func (k *Kernel) reportMissing(number int) {
	if !slices.Contains(k.missing, number) {
		k.missing = append(k.missing, number)
		k.host.Output(syscall.Stderr, fmt.Appendf(nil, "linux: system call %d is not supported\n", number))
	}
}
