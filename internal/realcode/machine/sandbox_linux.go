//go:build linux && (amd64 || arm64)

package machine

import (
	"fmt"
	"sync"
	"syscall"
)

// checkSandbox returns an error if this process can't change its own code. The runtime must do that when it is
// greeted, and would end the process, with all its other tests.
var checkSandbox = sync.OnceValue(func() error {
	if err := writeCode(); err != nil {
		return fmt.Errorf("they need to write to /proc/self/mem (%w), which sandboxes such as gVisor prevent: "+
			"run this test in an ordinary container, as with docker run --runtime=runc, or in a virtual machine", err)
	}
	return nil
})

// writeCode writes to a new executable page in the two ways that the runtime tries.
func writeCode() error {
	memory, err := syscall.Open("/proc/self/mem", syscall.O_WRONLY|syscall.O_CLOEXEC, 0)
	if err != nil {
		return err
	}
	defer syscall.Close(memory)

	// syscall.Mmap keeps its mappings in a variable of which machines get copies.
	const executable, noFile = syscall.PROT_READ | syscall.PROT_EXEC, ^uintptr(0)
	size := uintptr(syscall.Getpagesize())
	page, _, errno := syscall.Syscall6(syscall.SYS_MMAP, 0, size, executable, syscall.MAP_PRIVATE|syscall.MAP_ANON, noFile, 0)
	if errno != 0 {
		return errno
	}
	defer syscall.Syscall(syscall.SYS_MUNMAP, page, size, 0)

	if _, err := syscall.Pwrite(memory, []byte{0}, int64(page)); err == nil {
		return nil
	}
	syscall.Syscall(syscall.SYS_MPROTECT, page, size, executable|syscall.PROT_WRITE)
	_, err = syscall.Pwrite(memory, []byte{0}, int64(page))
	return err
}
