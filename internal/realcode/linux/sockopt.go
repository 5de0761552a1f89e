//go:build linux && (amd64 || arm64)

package linux

import (
	"cmp"
	"encoding/binary"
	"net/netip"
	"slices"
	"syscall"
	"time"
	"unsafe"
)

var _ = register(table{
	"setsockopt": partly(onSocket((*Kernel).setsockopt), "See [the options](sockets.md#options)."),
	"getsockopt": partly(onSocket((*Kernel).getsockopt), "See [the options](sockets.md#options)."),
})

// initialOptions are those of a new socket.
var initialOptions = func() (values [optionCount]int) {
	for o, rule := range optionRules {
		values[o] = rule.initial
	}
	return values
}()

// defaultBuffer is the size of the buffers of sockets other than TCP: rmem_default and wmem_default.
const defaultBuffer = 212992

// buffer returns the size of the buffer soRcvBuf or soSndBuf.
func (s *settings) buffer(o option) int { return cmp.Or(s.options[o], defaultBuffer) }

// on reports whether an option is not 0.
func (s *settings) on(o option) bool { return s.options[o] != 0 }

// timeout returns how long a call may wait on a side.
func (s *settings) timeout(on side) time.Duration {
	return time.Duration(s.options[[2]option{soRcvTimeo, soSndTimeo}[on]])
}

// findOption returns the option that the socket has for a level and a number.
func (s *settings) findOption(level, number int, get bool) (option, syscall.Errno) {
	internet := s.family == syscall.AF_INET || s.family == syscall.AF_INET6
	switch {
	case level == solSocket:
	case internet && (level == solIP || level == s.protocol || level == solIPv6 && s.family == syscall.AF_INET6):
	case s.family == syscall.AF_UNIX, s.family == syscall.AF_INET && get:
		return 0, syscall.EOPNOTSUPP
	default:
		return 0, syscall.ENOPROTOOPT
	}
	for o := range optionCount {
		if rule := &optionRules[o]; rule.level == level && rule.number == number {
			if (o == soTimestamp || o == soTimestampNS) && !(internet && s.protocol == solUDP) {
				break
			}
			return o, 0
		}
	}
	return 0, syscall.ENOPROTOOPT
}

func (k *Kernel) setsockopt(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	base := s.base()
	o, errno := base.findOption(c.Int(1), c.Int(2), false)
	switch {
	case errno != 0:
		return 0, errno
	case optionRules[o].set == nil:
		return 0, syscall.ENOPROTOOPT
	case c.Args[3] == 0 && c.Int(4) > 0:
		return 0, syscall.EFAULT
	}
	v, errno := decodeOption(o, c.In(3, min(c.Int(4), 16)))
	if errno == 0 {
		v, errno = optionRules[o].set(v)
	}
	if errno != 0 {
		return 0, errno
	}
	if needsPrivileges(o, v) && !k.privileged() {
		return 0, syscall.EPERM
	}
	switch o {
	case soRcvBufForce:
		o = soRcvBuf
	case soSndBufForce:
		o = soSndBuf
	case soTimestamp, soTimestampNS: // they are two forms of one setting
		base.options[soTimestamp], base.options[soTimestampNS] = 0, 0
	}
	before := base.options[o]
	base.options[o] = v
	if errno = s.optionSet(o); errno != 0 {
		base.options[o] = before
	}
	return 0, errno
}

// needsPrivileges reports whether only root may set an option to a value.
func needsPrivileges(o option, v int) bool {
	const highestOrdinary = 6
	return o == soRcvBufForce || o == soSndBufForce || o == soMark || o == soPriority && (v < 0 || v > highestOrdinary)
}

// decodeOption returns the value that a program passes for an option, as one number.
func decodeOption(o option, data []byte) (int, syscall.Errno) {
	timeout := o == soRcvTimeo || o == soSndTimeo
	switch {
	case optionRules[o].level == solIP && len(data) > 0 && len(data) < 4:
		return int(data[0]), 0
	case len(data) < 4, o == soLinger && len(data) < 8, timeout && len(data) < 16:
		return 0, syscall.EINVAL
	case timeout:
		t := [2]int64{int64(binary.NativeEndian.Uint64(data)), int64(binary.NativeEndian.Uint64(data[8:]))}
		d, errno := timeoutOf([2]int64{max(t[0], 0), t[1]}, time.Microsecond)
		switch {
		case errno != 0:
			return 0, syscall.EDOM
		case t[0] < 0:
			return 0, 0 // calls do not wait at all
		}
		return int(cmp.Or(d, forever)), 0
	case o == soLinger && int32At(data) == 0:
		return noLinger, 0
	case o == soLinger:
		return int(binary.NativeEndian.Uint32(data[4:])), 0 // in seconds
	}
	return int32At(data), 0
}

func int32At(b []byte) int { return int(int32(binary.NativeEndian.Uint32(b))) }

// int32s returns numbers as an array of C's int.
func int32s(values ...int) (b []byte) {
	for _, v := range values {
		b = binary.NativeEndian.AppendUint32(b, uint32(v))
	}
	return b
}

// bytesOf returns the memory of a value that has no pointers.
func bytesOf[T any](v T) []byte { return unsafe.Slice((*byte)(unsafe.Pointer(&v)), unsafe.Sizeof(v)) }

func (k *Kernel) getsockopt(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	o, errno := s.base().findOption(c.Int(1), c.Int(2), true)
	if errno != 0 {
		return 0, errno
	}
	length := value[int32](c, 4)
	switch {
	case c.Args[4] == 0, c.Args[3] == 0 && *length > 0:
		return 0, syscall.EFAULT
	case *length < 0:
		return 0, syscall.EINVAL
	}
	answer, errno := k.readOption(s, o)
	if errno != 0 {
		return 0, errno
	}
	*length = min(*length, int32(len(answer)))
	c.store(c.pointer(3), answer[:*length])
	return 0, 0
}

// readOption returns the value of an option as the program gets it.
func (k *Kernel) readOption(s socket, o option) ([]byte, syscall.Errno) {
	base := s.base()
	v := base.options[o]
	switch o {
	case soRcvBufForce, soSndBufForce, ipAddMembership, ipJoinGroup, ipv6JoinGroup:
		return nil, syscall.ENOPROTOOPT
	case soError:
		v = int(s.takeError())
	case soType:
		v = base.kind
	case soDomain:
		v = int(base.family)
	case soProtocol:
		v = base.protocol
	case soAcceptConn:
		v = oneIf(s.isListening())
	case soRcvBuf, soSndBuf:
		v = s.buffer(o)
	case ipMTU, ipv6MTU:
		peer, errno := s.peer()
		if errno != 0 {
			return nil, errno
		}
		v = k.mtu(peer.ip.Addr())
	case soPeerCred:
		if u, ok := s.(*unixSocket); ok && u.peerIs.Pid != 0 {
			return bytesOf(u.peerIs), 0
		}
		return int32s(0, -1, -1), 0
	case soLinger:
		return int32s(oneIf(v != noLinger), max(v, 0)), 0
	case soRcvTimeo, soSndTimeo:
		return bytesOf(inUnits(time.Duration(v)%forever, time.Microsecond)), 0
	case tcpInfo:
		return s.(*tcpSocket).info(), 0
	}
	return int32s(v), 0
}

// mtu returns the size of the largest packet to an address that needs no fragments.
func (k *Kernel) mtu(to netip.Addr) int {
	if k.isLocal(to) {
		return 65535 + oneIf(to.Is6())
	}
	return 1500
}

// socketIoctl answers the requests of ioctl that are about the queues of a socket.
func (k *Kernel) socketIoctl(c *Call, s socket) (uintptr, syscall.Errno) {
	const unsent = 0x894b // SIOCOUTQNSD
	i := slices.Index([]uint32{syscall.TIOCINQ, syscall.TIOCOUTQ, unsent}, uint32(c.Args[1]))
	switch {
	case i < 0 || s.base().family == syscall.AF_NETLINK:
		return 0, syscall.ENOTTY
	case c.Args[2] == 0:
		return 0, syscall.EFAULT
	case s.isListening() && (i == 0 || s.base().family != syscall.AF_UNIX):
		return 0, syscall.EINVAL
	}
	queues := s.queues()
	if i >= len(queues) {
		return 0, syscall.ENOTTY
	}
	c.store(c.pointer(2), int32s(queues[i]))
	return 0, 0
}
