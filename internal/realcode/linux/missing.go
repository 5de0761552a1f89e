//go:build linux && (amd64 || arm64)

package linux

import (
	"fmt"
	"slices"
	"syscall"
)

var _ = register(table{
	"pidfd_open":     refused(syscall.ENOSYS, "Go uses process IDs instead."),
	"openat2":        refused(syscall.ENOSYS, "Programs use openat instead, as before Linux 5.6."),
	"capget":         refused(syscall.ENOSYS, "Node.js asks, and goes on without the answer."),
	"io_uring_setup": refused(syscall.ENOSYS, "Programs use other calls instead, as before Linux 5.1."),
})

// reportMissing writes to the program's standard error that it needs a call that is not in the table.
func (k *Kernel) reportMissing(name string) {
	if !slices.Contains(k.missing, name) {
		k.missing = append(k.missing, name)
		k.host.Output(syscall.Stderr, fmt.Appendf(nil, "linux: system call %s is not supported\n", name))
	}
}

// MissingCalls returns the names of the calls that the program has made, and that are not in the table.
func (k *Kernel) MissingCalls() []string { return slices.Clip(k.missing) }
