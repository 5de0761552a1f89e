//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"
	"testing"
	"time"
)

func TestUnknownNameIsNotFound(t *testing.T) {
	equal(t, printed(t, func() {
		start := time.Now()
		_, dial := net.Dial("tcp", "nobody:80")
		_, _, service := net.LookupSRV("db", "tcp", "seedbed.test")
		for _, err := range []error{dial, service} {
			e, _ := errors.AsType[*net.DNSError](err)
			fmt.Println(e.Err, e.IsNotFound, e.IsTemporary)
		}
		fmt.Println(time.Since(start) < 50*time.Millisecond)
	}), "no such host true false", "no such host true false", "true")
}

func TestEndlessCopyDoesNotStopTheClock(t *testing.T) {
	equal(t, printed(t, func() {
		l, _ := net.Listen("tcp", "127.0.0.1:0")
		from, _ := net.Dial("tcp", l.Addr().String())
		to, _ := l.Accept()
		go io.Copy(io.Discard, to)
		from.SetDeadline(time.Now().Add(20 * time.Millisecond))
		var err error
		for i := 0; err == nil && i < 10_000; i++ {
			_, err = from.Write(make([]byte, 10_000))
		}
		fmt.Println(errors.Is(err, os.ErrDeadlineExceeded))
	}), "true")
}

// The arguments of these calls are on the caller's stack, and the runtime's poller waits for an epoll of the program.
func TestDescriptorIsPassedAndPolled(t *testing.T) {
	equal(t, printed(t, func() {
		pair, _ := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
		epoll, _ := syscall.EpollCreate1(0)
		syscall.EpollCtl(epoll, syscall.EPOLL_CTL_ADD, pair[1], &syscall.EpollEvent{Events: syscall.EPOLLIN, Fd: 7})
		syscall.SetNonblock(epoll, true)
		time.AfterFunc(time.Millisecond, func() { syscall.Sendmsg(pair[0], []byte("x"), syscall.UnixRights(1), nil, 0) })
		var events [2]syscall.EpollEvent
		raw, _ := os.NewFile(uintptr(epoll), "epoll").SyscallConn()
		raw.Read(func(uintptr) bool {
			n, _ := syscall.EpollWait(epoll, events[:], 0)
			return n > 0
		})
		var data, control [64]byte
		_, n, _, _, _ := syscall.Recvmsg(pair[1], data[:], control[:], 0)
		messages, _ := syscall.ParseSocketControlMessage(control[:n])
		numbers, _ := syscall.ParseUnixRights(&messages[0])
		fmt.Fprintln(os.NewFile(uintptr(numbers[0]), "output"), events[0].Fd, string(data[:1]))
	}), "7 x")
}
