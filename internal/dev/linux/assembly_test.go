//go:build linux && (amd64 || arm64)

package linux

import (
	"os"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"

	"seedbed.example/sim"
	"seedbed.example/sim/choice"
)

func TestAssemblyEndsTheRunOfAMachine(t *testing.T) {
	for name, call := range map[string]func() int{
		"plainCall": plainCall, "macroCall": macroCall, "blockingCall": blockingCall,
	} {
		violations := onMachine(t, func() { call() })
		want := "makes a system call in the assembly of seedbed.example/internal/dev/linux." + name
		if len(violations) != 1 || !strings.Contains(violations[0].Message, want) {
			t.Errorf("got %v, want a violation with %q", violations, want)
		}
		runtime.GC()
		if got := call(); got != os.Getpid() {
			t.Errorf("outside of a machine, %s returns %d, want %d", name, got, os.Getpid())
		}
	}
	got := 0
	if violations := onMachine(t, func() { got = lookalike() }); got != 0x050f050f || len(violations) > 0 {
		t.Errorf("a constant has become %#x, with the violations %v", got, violations)
	}
}

// checkCalls checks that package unix sees the same process as the standard library.
func checkCalls(t *testing.T) {
	if unix.Getpid() != os.Getpid() || unix.Getppid() != os.Getppid() {
		t.Errorf("the IDs are %d and %d, want %d and %d", unix.Getpid(), unix.Getppid(), os.Getpid(), os.Getppid())
	}
	var onStack [256]byte
	n, _ := unix.SyscallNoError(unix.SYS_GETCWD, uintptr(unsafe.Pointer(&onStack)), uintptr(len(onStack)), 0)
	if want, _ := syscall.Getwd(); string(onStack[:n-1]) != want {
		t.Errorf("the directory is %q, want %q", onStack[:n-1], want)
	}
	if result, _ := unix.RawSyscallNoError(unix.SYS_CLOSE, 1<<30, 0, 0); -result != uintptr(unix.EBADF) {
		t.Errorf("an error is returned as %d", int(result))
	}
	var now unix.Timeval
	before := time.Now().Unix()
	if err := unix.Gettimeofday(&now); err != nil || now.Sec < before || now.Sec > time.Now().Unix() {
		t.Errorf("it is %d, want %d: %v", now.Sec, before, err)
	}
}

func TestPackageUnixCallsTheKernelOfItsCaller(t *testing.T) {
	var random [2][16]byte
	for i := range random {
		if violations := onMachine(t, func() {
			checkCalls(t)
			unix.Getrandom(random[i][:], 0)
		}); len(violations) > 0 {
			t.Error(violations)
		}
	}
	if random[0] != random[1] || random[0] == [16]byte{} {
		t.Errorf("two equal runs have the random bytes %x", random)
	}
	checkCalls(t)
}

// What packages keep of the process ID when they are initialized must be the same in every process.
var initialIDs = [2]int{os.Getpid(), unix.Getpid()}

func TestPackagesAreInitializedWithOneProcessID(t *testing.T) {
	var got [2]int
	onMachine(t, func() { got = initialIDs })
	if got[0] != got[1] {
		t.Errorf("package os has the ID %d, and package unix %d", got[0], got[1])
	}
}

func TestPackageUnixEndsOnlyTheProgram(t *testing.T) {
	for again := true; again; {
		w := sim.NewWorld(sim.Options{Choices: choice.Zero{}, Record: true})
		w.Machine("m", func() { unix.Exit(3) })
		w.RunFor(time.Millisecond)
		w.Close()
		exited := func(e sim.TraceEvent) bool { return e.Kind == sim.HaltEvent && e.Detail == "exit status 3" }
		if again = w.Repeat(); !again && !slices.ContainsFunc(w.Trace().Events, exited) {
			t.Errorf("no exit in %v", w.Trace().Events)
		}
	}
}
