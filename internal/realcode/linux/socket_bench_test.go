//go:build linux && (amd64 || arm64)

package linux_test

import (
	"runtime"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"seedbed.example/internal/realcode/linux"
)

// BenchmarkRequest measures a request of 100 bytes from one machine to another and its answer: four
// system calls and two messages.
func BenchmarkRequest(b *testing.B) {
	w := newWorld(2)
	server, client := w.machines[1], w.machines[2]
	w.deliver = func(from, to int, packet any) []time.Duration {
		w.runnable = append(w.runnable, &task{machine: w.machines[to], next: func() (struct{}, bool) {
			w.machines[to].kernel.Receive(from, packet)
			return struct{}{}, true
		}})
		return nil
	}
	l, _ := server.call(syscall.SYS_SOCKET, syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_NONBLOCK, 0)
	server.call(syscall.SYS_BIND, l, sockaddr4(0, 0, 0, 0, 80), 16)
	server.call(syscall.SYS_LISTEN, l, 1)
	a, _ := client.call(syscall.SYS_SOCKET, syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_NONBLOCK, 0)
	client.call(syscall.SYS_CONNECT, a, sockaddr4(10, 0, 0, 1, 80), 16)
	w.run(0)
	c, errno := server.call(syscall.SYS_ACCEPT4, l, 0, 0, syscall.SOCK_NONBLOCK)
	if errno != 0 {
		b.Fatal(errno)
	}
	p := make([]byte, 100)
	transfer := func(m *machine, number uintptr, fd int) {
		call := linux.Call{Number: number, Args: [6]uintptr{uintptr(fd), uintptr(unsafe.Pointer(unsafe.SliceData(p))), 100}}
		if n, errno := m.kernel.Call(&call); n != 100 {
			b.Fatal(n, errno)
		}
	}
	b.ReportAllocs()
	for b.Loop() {
		transfer(client, syscall.SYS_WRITE, a)
		w.run(0)
		transfer(server, syscall.SYS_READ, c)
		transfer(server, syscall.SYS_WRITE, c)
		w.run(0)
		transfer(client, syscall.SYS_READ, a)
	}
	runtime.KeepAlive(p)
}
