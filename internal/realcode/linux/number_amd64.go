//go:build linux

package linux

import "syscall"

// machineName is how uname calls the architecture.
const machineName = "x86_64"

// largeFile is O_LARGEFILE, which a 64-bit kernel always sets. Package syscall has 0 for it.
const largeFile = 0x8000

// Numbers of calls that differ between architectures and that package syscall does not have for
// all of them.
const (
	numberFstatat     = syscall.SYS_NEWFSTATAT
	numberRenameat2   = 316
	numberMemfdCreate = 319
)

// OnAMD64 returns the number and the result that a call has on amd64, for the trace hash.
func (c *Call) OnAMD64(result uintptr) (uintptr, uintptr) { return c.Number, result }
