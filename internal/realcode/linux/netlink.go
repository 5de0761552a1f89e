//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"net/netip"
	"slices"
	"syscall"
)

// A netlinkSocket lists the interfaces and addresses of the machine. Each request gets its answer at
// once.
type netlinkSocket struct {
	settings
	answers [][]byte
}

func (s *netlinkSocket) ready(on side) bool { return on == writing || len(s.answers) > 0 }

func (s *netlinkSocket) bind(address) syscall.Errno          { return 0 }
func (s *netlinkSocket) connect(address, bool) syscall.Errno { return 0 }
func (s *netlinkSocket) name() address                       { return address{netlink: uint32(s.kernel.processID())} }
func (s *netlinkSocket) peer() (address, syscall.Errno)      { return address{}, 0 }
func (s *netlinkSocket) shutdown(int) syscall.Errno          { return syscall.EOPNOTSUPP }
func (s *netlinkSocket) close()                              {}

func (s *netlinkSocket) receive(m *message) (int, syscall.Errno) {
	return s.retry(m.waits(), reading, func() (int, syscall.Errno) {
		if len(s.answers) == 0 {
			return 0, syscall.EAGAIN
		}
		data := s.answers[0]
		if m.flags&syscall.MSG_PEEK == 0 {
			s.answers = slices.Delete(s.answers, 0, 1)
		}
		if s.on(soPassCred) {
			m.controls = []control{{solSocket, syscall.SCM_CREDENTIALS, int32s(0, 0, 0)}} // those of the kernel
		}
		return m.put(data), 0
	})
}

func (s *netlinkSocket) send(m *message) (int, syscall.Errno) {
	if m.has(syscall.MSG_OOB) {
		return 0, syscall.EOPNOTSUPP
	}
	if len(m.data) < syscall.SizeofNlMsghdr {
		return 0, syscall.EINVAL
	}
	// A struct nlmsghdr has the length, the type, flags, a sequence number and the process ID.
	a := netlinkAnswer{
		sequence: binary.NativeEndian.Uint32(m.data[8:]),
		process:  uint32(s.kernel.processID()),
	}
	switch binary.NativeEndian.Uint16(m.data[4:]) {
	case syscall.RTM_GETLINK:
		a.links(s.kernel)
	case syscall.RTM_GETADDR:
		a.addresses(s.kernel)
	case syscall.RTM_GETROUTE, syscall.RTM_GETNEIGH:
	default:
		errno := syscall.EOPNOTSUPP
		a.add(syscall.NLMSG_ERROR, append(binary.NativeEndian.AppendUint32(nil, -uint32(errno)), m.data[:syscall.SizeofNlMsghdr]...))
		s.answers = append(s.answers, a.data)
		s.events.changed(reading)
		return len(m.data), 0
	}
	a.add(syscall.NLMSG_DONE, make([]byte, 4))
	s.answers = append(s.answers, a.data)
	s.events.changed(reading)
	return len(m.data), 0
}

// A netlinkAnswer is a list of netlink messages.
type netlinkAnswer struct {
	data              []byte
	sequence, process uint32
}

func (a *netlinkAnswer) add(kind uint16, body []byte) {
	b := binary.NativeEndian.AppendUint32(a.data, uint32(syscall.SizeofNlMsghdr+len(body)))
	b = binary.NativeEndian.AppendUint16(b, kind)
	b = binary.NativeEndian.AppendUint16(b, syscall.NLM_F_MULTI)
	b = binary.NativeEndian.AppendUint32(b, a.sequence)
	b = binary.NativeEndian.AppendUint32(b, a.process)
	a.data = append(b, body...)
}

// appendAttribute appends a struct rtattr with its value, to a multiple of 4 bytes.
func appendAttribute(b []byte, kind uint16, value []byte) []byte {
	b = binary.NativeEndian.AppendUint16(b, uint16(syscall.SizeofRtAttr+len(value)))
	b = binary.NativeEndian.AppendUint16(b, kind)
	b = append(b, value...)
	return append(b, make([]byte, -len(value)&3)...)
}

// links lists lo and eth0.
func (a *netlinkAnswer) links(k *Kernel) {
	const loopbackType, ethernetType, lowerUp = 772, 1, 0x10000
	up := uint32(syscall.IFF_UP | syscall.IFF_RUNNING | lowerUp)
	add := func(index int, kind uint16, flags uint32, name string, mtu uint32, hardware []byte) {
		b := binary.NativeEndian.AppendUint16(nil, syscall.AF_UNSPEC)
		b = binary.NativeEndian.AppendUint16(b, kind)
		b = binary.NativeEndian.AppendUint32(b, uint32(index))
		b = binary.NativeEndian.AppendUint32(b, flags)
		b = binary.NativeEndian.AppendUint32(b, 0) // which flags have changed
		b = appendAttribute(b, syscall.IFLA_IFNAME, append([]byte(name), 0))
		b = appendAttribute(b, syscall.IFLA_MTU, binary.NativeEndian.AppendUint32(nil, mtu))
		b = appendAttribute(b, syscall.IFLA_ADDRESS, hardware)
		a.add(syscall.RTM_NEWLINK, b)
	}
	add(1, loopbackType, up|syscall.IFF_LOOPBACK, "lo", 65536, make([]byte, 6))
	add(2, ethernetType, up|syscall.IFF_BROADCAST, "eth0", 1500, []byte{2, 0, 0, 0, byte(k.node >> 8), byte(k.node)})
}

// addresses lists the addresses of lo and eth0.
func (a *netlinkAnswer) addresses(k *Kernel) {
	add := func(index uint32, ip netip.Addr, bits uint8) {
		family, scope := byte(syscall.AF_INET), byte(syscall.RT_SCOPE_UNIVERSE)
		if ip.Is6() {
			family = syscall.AF_INET6
		}
		if ip.IsLoopback() {
			scope = syscall.RT_SCOPE_HOST
		}
		b := binary.NativeEndian.AppendUint32([]byte{family, bits, syscall.IFA_F_PERMANENT, scope}, index)
		b = appendAttribute(b, syscall.IFA_ADDRESS, ip.AsSlice())
		if ip.Is4() {
			b = appendAttribute(b, syscall.IFA_LOCAL, ip.AsSlice())
		}
		a.add(syscall.RTM_NEWADDR, b)
	}
	add(1, loopback4, 8)
	add(2, k.net.v4, uint8(subnet4.Bits()))
	add(1, loopback6, 128)
	add(2, k.net.v6, uint8(subnet6.Bits()))
}
