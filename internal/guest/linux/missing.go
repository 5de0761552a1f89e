//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"slices"
	"syscall"
)

var _ = register(table{
	"copy_file_range": refused(syscall.ENOSYS, "Go copies the data with read and write instead."),
	"statx":           refused(syscall.ENOSYS, "Programs use newfstatat instead."),
	"pidfd_open":      refused(syscall.ENOSYS, "Go uses process IDs instead."),
	"sendfile":        refused(syscall.ENOSYS, "Go copies the data with read and write instead."),
})

// reportMissing writes to the program's standard error that it needs a call that is not in the table.
func (k *Kernel) reportMissing(name string) {
	if !slices.Contains(k.missing, name) {
		k.missing = append(k.missing, name)
		k.host.Output(syscall.Stderr, fmt.Appendf(nil, "linux: system call %s is not supported\n", name))
	}
}
