//go:build linux

package linux

import "syscall"

// machineName is how uname calls the architecture.
const machineName = "aarch64"

// Numbers of calls that differ between architectures and that package syscall does not have for
// all of them.
const (
	numberFstatat     = syscall.SYS_FSTATAT
	numberRenameat2   = syscall.SYS_RENAMEAT2
	numberMemfdCreate = syscall.SYS_MEMFD_CREATE
)
