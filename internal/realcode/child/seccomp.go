//go:build linux && (amd64 || arm64)

package child

import (
	"fmt"
	"sync"
	"syscall"
	"unsafe"
)

// A filter is a program for seccomp in the memory of the child: a struct sock_fprog, and what it points to.
type filter struct {
	length, address uintptr
	code            [6]syscall.SockFilter
}

// notifyOfReads makes the child's read of its pipe a notification, and allows all other calls.
var notifyOfReads = func() [6]syscall.SockFilter {
	const load, jumpIfEqual = syscall.BPF_LD | syscall.BPF_ABS, syscall.BPF_JMP | syscall.BPF_JEQ
	const number, firstArgument = 0, 16 // offsets in struct seccomp_data
	const notify, allow = 0x7fc00000, 0x7fff0000
	return [...]syscall.SockFilter{
		{Code: load, K: number},
		{Code: jumpIfEqual, K: syscall.SYS_READ, Jf: 3},
		{Code: load, K: firstArgument},
		{Code: jumpIfEqual, K: childReads, Jf: 1},
		{Code: syscall.BPF_RET, K: notify},
		{Code: syscall.BPF_RET, K: allow},
	}
}()

// handsOverCores reports whether the kernel can do that with notifications. Older ones would only be slower with them.
var handsOverCores = sync.OnceValue(func() bool {
	var name syscall.Utsname
	var major, minor int
	_ = syscall.Uname(&name) // if one of the two fails, the version is too low
	_, _ = fmt.Sscanf(unsafe.String((*byte)(unsafe.Pointer(&name.Release)), len(name.Release)), "%d.%d", &major, &minor)
	return major > 6 || major == 6 && minor >= 6
})

// manyExchanges through pipes cost more than the change to notifications.
const manyExchanges = 100

// shareCoreOnce calls shareCore, unless that has been done or would be of no use.
func (p *process) shareCoreOnce() (usable bool) {
	if p.askedToShare || !handsOverCores() {
		return true
	}
	p.askedToShare = true
	return p.shareCore()
}

// shareCore changes the [bell] of a waiting process to notifications, unless the kernel or a sandbox refuses them. It
// reports whether the process is still of use.
func (p *process) shareCore() (usable bool) {
	defer func() {
		if thrown := recover(); thrown != nil && thrown != (gone{}) {
			panic(thrown)
		}
	}()
	const noNewPrivileges, setFilter, synchronousWakeUp = 38, 1, 1
	const allThreads, newListener = 1 | 16, 8
	// Once the child has the filter it needs the listener for its next turn, so it must send that in the same one.
	// The listener will have the lowest free number.
	listener, errno := p.real(syscall.SYS_DUP, childSocket)
	if errno != 0 {
		return true
	}
	at := p.address + unsafe.Offsetof(p.shared.filter)
	p.filter = filter{uintptr(len(notifyOfReads)), at + unsafe.Offsetof(p.filter.code), notifyOfReads}
	p.recordReal(syscall.SYS_CLOSE, listener)
	p.recordReal(syscall.SYS_PRCTL, noNewPrivileges, 1)
	p.recordReal(numberSeccomp, setFilter, allThreads|newListener, at)
	p.recordReal(syscall.SYS_SENDMSG, childSocket, p.envelope(listener))
	if _, errno := p.real(syscall.SYS_CLOSE, listener); errno != 0 {
		return true // there is no listener
	}
	if p.listener = p.take(); p.listener < 0 {
		return false
	}
	_, _, _ = syscall.RawSyscall(syscall.SYS_IOCTL, uintptr(p.listener), listenerSetFlags, synchronousWakeUp)
	if !p.receive() {
		return false
	}
	// From now on the child's writes must fail, or they would fill the pipe. That stays open, to tell of its death.
	p.recordReal(syscall.SYS_DUP3, childWrites, listener)
	_, errno = p.real(syscall.SYS_DUP3, childReads, childWrites)
	return errno == 0
}

// take returns the descriptor that the child has sent, or -1.
func (p *process) take() int {
	control := make([]byte, syscall.CmsgSpace(4))
	_, n, _, _, err := syscall.Recvmsg(p.socket, []byte{0}, control, syscall.MSG_DONTWAIT|syscall.MSG_CMSG_CLOEXEC)
	if err != nil || n < syscall.CmsgLen(4) {
		return -1
	}
	return int(*(*int32)(unsafe.Pointer(&control[syscall.CmsgLen(0)])))
}
