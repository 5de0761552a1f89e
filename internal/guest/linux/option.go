//go:build linux && (amd64 || arm64)

package linux

import (
	"encoding/binary"
	"syscall"
)

// An option is one that the program has set with setsockopt.
type option struct{ level, name, value int }

// option returns the value of an option that is a number.
func (s *settings) option(level, name int) int {
	for _, o := range s.options {
		if o.level == level && o.name == name {
			return o.value
		}
	}
	return initialOption(level, name)
}

func (s *settings) setOption(level, name, value int) {
	for i, o := range s.options {
		if o.level == level && o.name == name {
			s.options[i].value = value
			return
		}
	}
	s.options = append(s.options, option{level, name, value})
}

// maxBuffer is the limit for SO_RCVBUF and SO_SNDBUF: rmem_max and wmem_max.
const maxBuffer = 4 << 20

// initialOption returns the value of an option that the program has not set.
func initialOption(level, name int) int {
	switch level {
	case syscall.SOL_SOCKET:
		switch name {
		case syscall.SO_RCVBUF, syscall.SO_SNDBUF:
			return receiveBuffer
		case syscall.SO_LINGER:
			return noLinger
		}
	case syscall.IPPROTO_TCP:
		switch name {
		case syscall.TCP_KEEPIDLE:
			return 7200
		case syscall.TCP_KEEPINTVL:
			return 75
		case syscall.TCP_KEEPCNT:
			return 9
		}
	case syscall.IPPROTO_IP:
		if name == syscall.IP_TTL {
			return 64
		}
	}
	return 0
}

// noLinger is the value of SO_LINGER when it is off.
const noLinger = -1

// storedOption returns what Linux stores when a program sets an option to value.
func storedOption(level, name, value int) int {
	switch (option{level: level, name: name}) {
	case option{syscall.SOL_SOCKET, syscall.SO_RCVBUF, 0}, option{syscall.SOL_SOCKET, syscall.SO_SNDBUF, 0}:
		return 2 * min(value, maxBuffer) // it needs as much for its own structures
	case option{syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 0}, option{syscall.SOL_SOCKET, soReusePort, 0},
		option{syscall.SOL_SOCKET, syscall.SO_KEEPALIVE, 0}, option{syscall.SOL_SOCKET, syscall.SO_BROADCAST, 0},
		option{syscall.IPPROTO_TCP, syscall.TCP_NODELAY, 0}, option{syscall.IPPROTO_IPV6, syscall.IPV6_V6ONLY, 0}:
		if value != 0 {
			return 1
		}
	}
	return value
}

// An optionSetter is a socket that some options mean something to.
type optionSetter interface {
	// optionSet is called before an option is set. If it fails, the option is as before.
	optionSet(level, name, value int) syscall.Errno
}

func (k *Kernel) setsockopt(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	level, name := c.Int(1), c.Int(2)
	data := c.In(3, c.Int(4))
	if !knownOption(level, name) {
		return 0, syscall.ENOPROTOOPT
	}
	if len(data) < 4 {
		return 0, syscall.EINVAL
	}
	value := int(int32(binary.NativeEndian.Uint32(data)))
	if level == syscall.SOL_SOCKET && name == syscall.SO_LINGER {
		if len(data) < 8 {
			return 0, syscall.EINVAL
		}
		if value == 0 {
			value = noLinger
		} else {
			value = int(binary.NativeEndian.Uint32(data[4:])) // in seconds
		}
	}
	if o, ok := s.(optionSetter); ok {
		if errno := o.optionSet(level, name, value); errno != 0 {
			return 0, errno
		}
	}
	s.base().setOption(level, name, storedOption(level, name, value))
	return 0, 0
}

// knownOption reports whether there is such an option. Most only tune and need no more than to be
// remembered. Those of UDP are about datagrams that the network card cuts up, which this one cannot.
func knownOption(level, name int) bool {
	return level != syscall.IPPROTO_UDP && name < 100
}

func (k *Kernel) getsockopt(c *Call, d *descriptor, s socket) (uintptr, syscall.Errno) {
	level, name := c.Int(1), c.Int(2)
	if !knownOption(level, name) {
		return 0, syscall.ENOPROTOOPT
	}
	v := s.base().option(level, name)
	answer := binary.NativeEndian.AppendUint32(make([]byte, 0, 12), uint32(v))
	if level == syscall.SOL_SOCKET {
		answer = k.socketOption(name, s, answer)
	}
	length := value[uint32](c, 4)
	*length = min(*length, uint32(len(answer)))
	copy(c.Out(3, int(*length)), answer)
	return 0, 0
}

// socketOption returns the value of an option of SOL_SOCKET. Its value, if it was set, is in answer.
func (k *Kernel) socketOption(name int, s socket, answer []byte) []byte {
	put := func(values ...int) []byte {
		answer = answer[:0]
		for _, v := range values {
			answer = binary.NativeEndian.AppendUint32(answer, uint32(v))
		}
		return answer
	}
	base := s.base()
	switch name {
	case syscall.SO_ERROR:
		return put(int(s.takeError()))
	case syscall.SO_TYPE:
		return put(base.kind)
	case syscall.SO_DOMAIN:
		return put(int(base.family))
	case syscall.SO_PROTOCOL:
		return put(base.protocol)
	case syscall.SO_ACCEPTCONN:
		if s.isListening() {
			return put(1)
		}
	case syscall.SO_PEERCRED: // the machine has one process, that of root
		return put(int(k.processID()), 0, 0)
	case syscall.SO_LINGER:
		if seconds := base.option(syscall.SOL_SOCKET, name); seconds != noLinger {
			return put(1, seconds)
		}
		return put(0, 0)
	}
	return answer
}
