//go:build linux && (amd64 || arm64)

package child

import (
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

// A bell gives the child its turn, and waits until that is over. The child ends a turn by writing a byte to one pipe
// and reading one from the other.
//
// Linux wakes the reader of a pipe on an idle core if there is one, although the writer is about to block. That costs
// an interrupt, and moves all that the two share between the cores' caches. Only notifications of seccomp hand over the
// core itself, so they take the place of the pipes where they can: see [process.shareCore].
type bell struct {
	to, from int // the pipes
	listener int // for notifications; -1 while the pipes are used

	notification struct { // struct seccomp_notif, of the child's read
		id uint64
		_  [9]uint64
	}
}

// Requests of ioctl for a listener.
const listenerReceive, listenerSend, listenerSetFlags = 0xc0502100, 0xc0182101, 0x40082104

// ring reports whether the child is alive afterwards. If a signal has interrupted its wait for a notification's answer,
// it has not run, and only waits again.
func (b *bell) ring() (alive bool) {
	if b.listener < 0 {
		return transfer(syscall.SYS_WRITE, b.to) && b.await(b.from) && transfer(syscall.SYS_READ, b.from)
	}
	answer := [3]uint64{b.notification.id, 1} // struct seccomp_notif_resp: one byte was read
	errno := b.control(listenerSend, unsafe.Pointer(&answer))
	return (errno == 0 || errno == syscall.ENOENT) && b.receive()
}

// receive waits for a notification, and reports whether one has come.
func (b *bell) receive() bool {
	for b.await(b.listener) {
		clear((*[unsafe.Sizeof(b.notification)]byte)(unsafe.Pointer(&b.notification))[:])
		if errno := b.control(listenerReceive, unsafe.Pointer(&b.notification)); errno != syscall.ENOENT {
			return errno == 0
		}
	}
	return false
}

func (b *bell) control(request uintptr, argument unsafe.Pointer) (errno syscall.Errno) {
	for errno = syscall.EINTR; errno == syscall.EINTR; {
		_, _, errno = syscall.RawSyscall(syscall.SYS_IOCTL, uintptr(b.listener), request, uintptr(argument))
	}
	return errno
}

// neverPreempts says that the Go scheduler sends no SIGURG to a goroutine that runs for long.
var neverPreempts = strings.Contains(os.Getenv("GODEBUG"), "asyncpreemptoff")

// await waits until a descriptor is readable, or reports false if the child has died. For the first moment it does not
// tell the Go scheduler, since that would keep its monitor thread busy. Unlike read and ioctl, ppoll returns when the
// scheduler wants to preempt this goroutine.
func (b *bell) await(fd int) bool {
	const readable, failed = 1, 8 // POLLIN and POLLERR
	wanted := [2]struct {
		fd               int32
		events, happened int16
	}{{fd: int32(fd), events: readable}, {fd: int32(b.from)}}
	count := uintptr(1)
	if fd != b.from { // before Linux 6.11, a listener hangs up only when the child has been collected
		count = 2
	}
	var moment *syscall.Timespec
	if neverPreempts || signal.Ignored(syscall.SIGURG) { // else this saves a timer in each exchange
		moment = &syscall.Timespec{Nsec: int64(50 * time.Millisecond)}
	}
	n, _, errno := syscall.RawSyscall6(syscall.SYS_PPOLL,
		uintptr(unsafe.Pointer(&wanted)), 1, uintptr(unsafe.Pointer(moment)), 0, 0, 0)
	// A listener also reports an error if a signal arrives while the child has its lock. That child is alive.
	for n == 0 || errno == syscall.EINTR || wanted[0].happened == failed {
		n, _, errno = syscall.Syscall6(syscall.SYS_PPOLL, uintptr(unsafe.Pointer(&wanted)), count, 0, 0, 0, 0)
	}
	return wanted[0].happened&readable != 0
}

// transfer writes or reads one byte, which does not block, and reports whether the other end of the pipe is open.
func transfer(call uintptr, fd int) bool {
	var b byte
	n, _, errno := syscall.RawSyscall(call, uintptr(fd), uintptr(unsafe.Pointer(&b)), 1)
	return errno == 0 && n == 1
}
