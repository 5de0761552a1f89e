//go:build linux && (amd64 || arm64)

package machine

import (
	"syscall"
	"unsafe"
)

// greetRuntime gives toolchain to the runtime, and reports whether that is the changed one. The changed package
// syscall answers this system call, and no kernel has it.
func greetRuntime() bool {
	const simulation = 0x5eedbed
	_, _, errno := syscall.RawSyscall(simulation, uintptr(unsafe.Pointer(&toolchain)), 0, 0)
	return errno == 0
}
