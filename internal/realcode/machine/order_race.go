//go:build race && linux && (amd64 || arm64)

package machine

import "syscall"

// Order tells the race detector that the calling goroutine of a machine comes after all earlier system calls, and before
// all later ones. The runtime does that for each call, so Order makes one that does not reach the simulation.
//
//go:norace
func Order() {
	call := toolchain.call
	toolchain.call = func([8]uintptr) (result, errno uintptr) { return 0, 0 }
	syscall.RawSyscall(syscall.SYS_FSYNC, ^uintptr(0), 0, 0)
	toolchain.call = call
}
