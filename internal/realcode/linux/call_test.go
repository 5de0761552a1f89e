//go:build linux && (amd64 || arm64)

package linux_test

import (
	"syscall"
	"testing"
	"time"
	"unsafe"

	"seedbed.example/internal/realcode/linux"
	"seedbed.example/sim/choice"
)

// A movingStack is the stack of a goroutine that moves whenever a call blocks.
type movingStack struct {
	*diskHost
	memory []byte
}

func (s *movingStack) Point(string) {
	moved := make([]byte, len(s.memory))
	copy(moved, s.memory)
	clear(s.memory)
	s.memory = moved
}

func (s *movingStack) Sleep(time.Duration) { s.Point("") }

func (s *movingStack) top() uintptr {
	return uintptr(unsafe.Pointer(unsafe.SliceData(s.memory))) + uintptr(len(s.memory))
}

// call makes a call. Arguments that are below 0 are distances from the top of the stack.
func (s *movingStack) call(t *testing.T, k *linux.Kernel, number uintptr, args ...int) int {
	t.Helper()
	c := linux.Call{Number: number, StackTop: s.top}
	for i, a := range args {
		c.Args[i], c.OnStack[i] = uintptr(max(a, -a)), a < 0
	}
	result, errno := k.Call(&c)
	if errno != 0 {
		t.Fatalf("call %d: %v", number, errno)
	}
	return int(result)
}

func TestCallsUseMemoryOfAStackThatMoves(t *testing.T) {
	s := &movingStack{newDiskHost(choice.Zero{}), make([]byte, 1000)}
	k := linux.New(s, 1)
	copy(s.memory[900:], "/log\x00")
	copy(s.memory[800:], "data")
	f := s.call(t, k, syscall.SYS_OPENAT, 0, -100, syscall.O_RDWR|syscall.O_CREAT, 0o644)
	s.call(t, k, syscall.SYS_WRITE, f, -200, 4)
	s.call(t, k, syscall.SYS_PREAD64, f, -600, 100, 1)
	if got := string(s.memory[400:404]); got != "ata\x00" {
		t.Errorf("read %q", got)
	}
	*(*syscall.Timespec)(unsafe.Pointer(&s.memory[304])) = syscall.Timespec{Nsec: 1}
	s.call(t, k, syscall.SYS_NANOSLEEP, -696, 0)
	s.call(t, k, syscall.SYS_FSTAT, f, -504)
	if st := (*syscall.Stat_t)(unsafe.Pointer(&s.memory[496])); st.Size != 4 {
		t.Errorf("the file has %d bytes", st.Size)
	}
}
