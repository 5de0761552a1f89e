//go:build linux && (amd64 || arm64)

package linux_test

import (
	"syscall"
	"testing"
)

// Datagrams from several sockets to one all arrive, though its queue is often full.
func TestUnixDatagrams(t *testing.T) {
	const senders, datagrams = 3, 100
	w := newWorld(1)
	m := w.machines[1]
	name := []byte("\x01\x00\x00to")
	to, _ := m.call(syscall.SYS_SOCKET, syscall.AF_UNIX, syscall.SOCK_DGRAM, 0)
	m.call(syscall.SYS_BIND, to, name, len(name))
	for sender := range senders {
		m.start(func() {
			fd, _ := m.call(syscall.SYS_SOCKET, syscall.AF_UNIX, syscall.SOCK_DGRAM, 0)
			for i := range datagrams {
				if n, errno := m.call(syscall.SYS_SENDTO, fd, []byte{byte(sender), byte(i)}, 2, 0, name, len(name)); n != 2 {
					t.Error(n, errno)
				}
			}
		})
	}
	var next [senders]byte
	m.start(func() {
		for range senders * datagrams {
			p := make([]byte, 10)
			n, errno := m.call(syscall.SYS_READ, to, p, len(p))
			if n != 2 || errno != 0 || p[1] != next[p[0]] {
				t.Fatalf("read %v, %v", p[:n], errno)
			}
			next[p[0]]++
		}
	})
	w.run(0)
	for sender, n := range next {
		if n != datagrams {
			t.Errorf("%d datagrams of socket %d have arrived, want %d", n, sender, datagrams)
		}
	}
}
