//go:build linux && (amd64 || arm64)

package linux_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"
)

// A queryConn is a UDP socket of a simulated kernel for the resolver of package net.
type queryConn struct {
	*net.UDPConn // is nil, and makes it a net.PacketConn
	lock         *sync.Mutex
	kernel       simulatedSockets
	fd           int
}

func (c queryConn) transfer(number uintptr, p []byte) (int, error) {
	c.lock.Lock()
	defer c.lock.Unlock()
	n, errno := c.kernel.call(number, c.fd, p, len(p))
	if errno != 0 {
		return 0, errno
	}
	return n, nil
}

func (c queryConn) Read(p []byte) (int, error)  { return c.transfer(syscall.SYS_READ, p) }
func (c queryConn) Write(p []byte) (int, error) { return c.transfer(syscall.SYS_WRITE, p) }
func (c queryConn) Close() error                { return nil }
func (c queryConn) SetDeadline(time.Time) error { return nil }

func dialNameServer(w *world, lock *sync.Mutex) queryConn {
	lock.Lock()
	defer lock.Unlock()
	k := simulatedSockets{w.machines[1]}
	fd, _ := k.call(syscall.SYS_SOCKET, syscall.AF_INET, syscall.SOCK_DGRAM|syscall.SOCK_NONBLOCK, 0)
	k.call(syscall.SYS_CONNECT, fd, sockaddr4(127, 0, 0, 1, 53), 16)
	return queryConn{lock: lock, kernel: k, fd: fd}
}

func TestNameServer(t *testing.T) {
	w, lock := newWorld(2), new(sync.Mutex)
	w.names[2] = "two.seedbed.test"
	resolver := net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		return dialNameServer(w, lock), nil
	}}
	addresses, err := resolver.LookupHost(t.Context(), "Two.seedbed.test.")
	if slices.Sort(addresses); fmt.Sprint(addresses, err) != "[10.0.0.2 fd00::2] <nil>" {
		t.Errorf("a node has %v, %v", addresses, err)
	}
	_, unknown := resolver.LookupHost(t.Context(), "three.seedbed.test.")
	_, noText := resolver.LookupTXT(t.Context(), "two.seedbed.test.")
	for _, err := range []error{unknown, noText} {
		if e, ok := errors.AsType[*net.DNSError](err); !ok || !e.IsNotFound || e.IsTemporary {
			t.Errorf("got %#v, want no such host", err)
		}
	}
	if w.now > 0 || w.sent > 0 {
		t.Errorf("the answers took %v and %d messages", w.now, w.sent)
	}
}

func TestNameServerAnswersOnlyQueries(t *testing.T) {
	const query = "\x00\x01\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00\x03abc\x00\x00\x01\x00\x01"
	c := dialNameServer(newWorld(1), new(sync.Mutex))
	for n := 1; n <= len(query); n++ {
		c.Write([]byte(query[:n]))
		if _, err := c.Read(make([]byte, 100)); errors.Is(err, syscall.ECONNREFUSED) != (n < len(query)) {
			t.Errorf("%d of the %d bytes of a query: %v", n, len(query), err)
		}
	}
}
