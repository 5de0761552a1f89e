//go:build linux && (amd64 || arm64)

package linux_test

import (
	"syscall"
	"testing"
	"unsafe"

	"seedbed.example/internal/realcode/linux"
	"seedbed.example/sim/choice"
)

// quietHost is a diskHost that keeps no notes.
type quietHost struct{ *diskHost }

func (quietHost) Point(string) {}

// openLog boots a kernel and opens a new file.
func openLog(b *testing.B) (k *linux.Kernel, descriptor uintptr) {
	k = linux.New(quietHost{newDiskHost(choice.Seed(1))}, 1)
	name := []byte("log\x00")
	at := -100
	descriptor, errno := k.Call(&linux.Call{Number: syscall.SYS_OPENAT, Args: [6]uintptr{
		uintptr(at), uintptr(unsafe.Pointer(&name[0])), syscall.O_RDWR | syscall.O_CREAT, 0o644}})
	if errno != 0 {
		b.Fatal(errno)
	}
	return k, descriptor
}

// BenchmarkAppend measures a write of 100 bytes to the end of a log, which is synced now and then.
// BenchmarkAppendFloor is the least that it takes: to call the kernel and to copy the bytes.
func BenchmarkAppend(b *testing.B) { benchmarkAppend(b, 1000) }

// BenchmarkAppendSync measures a write of 100 bytes and a sync after each.
func BenchmarkAppendSync(b *testing.B) { benchmarkAppend(b, 1) }

func benchmarkAppend(b *testing.B, syncEvery int) {
	k, descriptor := openLog(b)
	record := make([]byte, 100)
	write := linux.Call{Number: syscall.SYS_WRITE, Args: [6]uintptr{descriptor, uintptr(unsafe.Pointer(&record[0])), 100}}
	sync := linux.Call{Number: syscall.SYS_FSYNC, Args: [6]uintptr{descriptor}}
	truncate := linux.Call{Number: syscall.SYS_FTRUNCATE, Args: [6]uintptr{descriptor}}
	start := linux.Call{Number: syscall.SYS_LSEEK, Args: [6]uintptr{descriptor}}
	b.ReportAllocs()
	n := 0
	for b.Loop() {
		if _, errno := k.Call(&write); errno != 0 {
			b.Fatal(errno)
		}
		if n++; n%syncEvery == 0 {
			if _, errno := k.Call(&sync); errno != 0 {
				b.Fatal(errno)
			}
		}
		if n%100_000 == 0 { // 10 MB
			_, _ = k.Call(&truncate)
			_, _ = k.Call(&start)
		}
	}
}

func BenchmarkAppendFloor(b *testing.B) {
	k, _ := openLog(b)
	record := make([]byte, 100)
	getppid := linux.Call{Number: syscall.SYS_GETPPID}
	var log []byte
	b.ReportAllocs()
	for b.Loop() {
		_, _ = k.Call(&getppid)
		if log = append(log, record...); len(log) > 10<<20 {
			log = log[:0]
		}
	}
}
