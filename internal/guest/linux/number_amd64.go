//go:build linux

package linux

import "syscall"

// machineName is how uname calls the architecture.
const machineName = "x86_64"

// Numbers of calls that differ between architectures and that package syscall does not have for
// all of them.
const (
	numberFstatat     = syscall.SYS_NEWFSTATAT
	numberRenameat2   = 316
	numberMemfdCreate = 319
)
