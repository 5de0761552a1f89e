//go:build linux && (amd64 || arm64)

package machine

import (
	"debug/elf"
	"errors"
	"sync"
	"syscall"
	"unsafe"

	"seedbed.example/internal/base/testinputs"
)

// The changed package syscall answers this system call, and no kernel has it.
const simulation = 0x5eedbed

// revision is that of the changed runtime which this package needs. A seedbed command of another release may have
// built the binary with another one.
const revision = 8

// Require makes sure that programs can run. If the binary is not fit for them, Require builds it again and runs that
// in place of this one, with the same arguments.
func Require() error {
	if err := checkSandbox(); err != nil {
		return err
	}
	if changed, current := greetRuntime(); changed && current {
		if inBubble, _, _ := syscall.RawSyscall(simulation, 0, 0, 0); inBubble != 0 {
			return errors.New("they can't run in a bubble of testing/synctest: add them outside of it")
		}
	}
	return fit()
}

// HasRuntime reports whether this binary has the changed runtime. Otherwise no program runs before [Require] has
// replaced the process.
func HasRuntime() bool {
	_, _, errno := syscall.RawSyscall(simulation, 0, 0, 0)
	return errno == 0
}

// greetRuntime exchanges functions with the runtime. It reports whether that is a changed one, and of this revision.
var greetRuntime = sync.OnceValues(func() (changed, current bool) {
	answerRuntime()
	answer, _, errno := syscall.RawSyscall(simulation, uintptr(unsafe.Pointer(&toolchain)), 0, 0)
	return errno == 0, errno == 0 && answer == revision
})

// fit returns nil if this binary can run programs. Otherwise it returns only if no other one can take its place.
var fit = sync.OnceValue(func() error {
	executable, err := elf.Open("/proc/self/exe")
	if err != nil {
		return err
	}
	defer executable.Close()
	switch _, current := greetRuntime(); {
	case !current:
		return restart("a Go runtime")
	case executable.Section(".symtab") == nil: // go test and go run strip them
		return restart("the symbols")
	case executable.Type != elf.ET_EXEC: // the symbols of a position-independent one don't say where variables are
		return restart("fixed addresses")
	case mayDoWithoutC(executable):
		return restart("pure Go packages")
	}
	testinputs.TakeOver()
	return nil
})

func setWritable(p *piece, writable bool) {
	access := uintptr(syscall.PROT_READ)
	if writable {
		access |= syscall.PROT_WRITE
	}
	syscall.RawSyscall6(syscall.SYS_MPROTECT, p.address, p.size, access, 0, 0, 0)
}
