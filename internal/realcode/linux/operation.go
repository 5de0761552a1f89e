//go:build linux && (amd64 || arm64)

package linux

import (
	"syscall"

	"seedbed.example/internal/core/opkind"
)

// An Operation is what a system call is about to do with the disk or the network.
type Operation struct {
	Name           opkind.ID // "" if a fault would not be interesting here
	Offset, Length int64     // of a write to a file, if they are known
	Peer           int       // the node at the other end of a connection, or 0
}

// WithholdPromises makes each transfer on a connection wait for the kernel, so that the caller's stack can be read.
func (k *Kernel) WithholdPromises() { k.withholds = true }

// Operation returns what a call would do now.
func (k *Kernel) Operation(c *Call) (o Operation) {
	switch name := c.Name(); name {
	case "openat":
		switch {
		case c.Int(2)&syscall.O_CREAT != 0:
			o.Name = opkind.Create
		case c.Int(2)&syscall.O_TRUNC != 0:
			o.Name = opkind.Truncate
		}
	case "mkdirat", "linkat", "symlinkat", "mkdir", "link", "symlink", "creat":
		o.Name = opkind.Create
	case "renameat", "renameat2", "rename":
		o.Name = opkind.Rename
	case "unlinkat", "unlink", "rmdir":
		o.Name = opkind.Remove
	case "truncate", "ftruncate", "fallocate":
		o.Name = opkind.Truncate
	case "sync", "syncfs", "msync":
		o.Name = opkind.Sync
	case "fsync", "fdatasync":
		if _, errno := k.file(c.Int(0)); errno == 0 {
			o.Name = opkind.Sync
		}
	case "write", "pwrite64", "writev", "pwritev", "pwritev2", "sendto", "sendmsg", "sendmmsg", "sendfile":
		return k.output(c, c.Int(0))
	case "copy_file_range", "splice":
		return k.output(c, c.Int(2))
	case "read", "pread64", "readv", "preadv", "preadv2", "recvfrom", "recvmsg":
		return k.input(c.Int(0))
	}
	return o
}

// output returns the operation of a call that writes to a descriptor.
func (k *Kernel) output(c *Call, number int) (o Operation) {
	d := k.descriptor(number)
	if d == nil {
		return o
	}
	switch to := d.object.(type) {
	case *file:
		o.Name = opkind.Write
		switch c.Number {
		case syscall.SYS_WRITE:
			o.Offset, o.Length = to.position, int64(c.Args[2])
		case syscall.SYS_PWRITE64:
			o.Offset, o.Length = int64(c.Args[3]), int64(c.Args[2])
		}
		if d.flags&syscall.O_APPEND != 0 {
			o.Offset = to.node.Size()
		}
	case *tcpSocket:
		if o.Peer = k.peer(to); o.Peer != 0 {
			o.Name = opkind.Send
		}
	case *udpSocket:
		o.Name = opkind.Datagram
	}
	return o
}

// input returns the operation of a call that reads from a descriptor. One that finds no data is not interesting.
func (k *Kernel) input(number int) (o Operation) {
	d := k.descriptor(number)
	if d == nil {
		return o
	}
	switch from := d.object.(type) {
	case *file:
		o.Name = opkind.Read
	case *tcpSocket:
		if o.Peer = k.peer(from); o.Peer != 0 && from.conn.Buffered() > 0 {
			o.Name = opkind.Receive
		}
	}
	return o
}

// peer returns the node to which a socket is connected, or 0 if that is none or this one.
func (k *Kernel) peer(s *tcpSocket) int {
	if s.conn == nil || k.isLocal(s.conn.Remote().Addr()) {
		return 0
	}
	return k.nodeAt(s.conn.Remote().Addr())
}
