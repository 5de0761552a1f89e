//go:build linux && (amd64 || arm64)

package linux_test

import (
	"encoding/binary"
	"fmt"
	"net"
	"net/netip"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"github.com/cockroachdb/datadriven"
	"github.com/google/go-cmp/cmp"
)

// A socketKernel runs the system calls of a script about sockets: a real kernel or a simulated one.
type socketKernel interface {
	call(number uintptr, args ...any) (int, syscall.Errno)
	// ready reports whether package internal/poll would find a descriptor ready. If it is to wait, it
	// waits until it is ready on the side 'r' or 'w'.
	ready(fd int, wait byte) (read, write bool)
}

type realSockets struct{}

func (realSockets) call(number uintptr, args ...any) (int, syscall.Errno) {
	var a [6]uintptr
	copy(a[:], arguments(args))
	n, errno := realKernel(number, a)
	runtime.KeepAlive(args)
	return int(n), errno
}

func (r realSockets) ready(fd int, wait byte) (read, write bool) {
	const in, out, err, hup, rdhup = 1, 4, 8, 16, 0x2000
	seconds, events := 0, in|out|rdhup
	switch wait {
	case 'r':
		seconds, events = 10, in|rdhup
	case 'w':
		seconds, events = 10, out
	}
	p := binary.NativeEndian.AppendUint32(nil, uint32(fd))
	p = binary.NativeEndian.AppendUint32(p, uint32(events))
	timeout := binary.NativeEndian.AppendUint64(nil, uint64(seconds))
	r.call(syscall.SYS_PPOLL, p, 1, append(timeout, make([]byte, 8)...), 0)
	got := binary.NativeEndian.Uint16(p[6:])
	return got&(in|rdhup|hup|err) != 0, got&(out|hup|err) != 0
}

type simulatedSockets struct{ *machine }

// call lets time pass only while the call blocks.
func (s simulatedSockets) call(number uintptr, args ...any) (n int, errno syscall.Errno) {
	t := s.start(func() { n, errno = s.machine.call(number, args...) })
	for s.run(); !t.done; s.world.run(s.world.events[0].at) {
		if len(s.world.events) == 0 {
			panic("the call blocks for ever")
		}
	}
	return n, errno
}

func (s simulatedSockets) ready(fd int, _ byte) (read, write bool) { return s.kernel.Ready(fd) }

// arguments returns numbers as they are and pointers to memory on the heap as numbers.
func arguments(args []any) (numbers []uintptr) {
	for _, a := range args {
		switch a := a.(type) {
		case int:
			numbers = append(numbers, uintptr(a))
		case []byte:
			numbers = append(numbers, uintptr(unsafe.Pointer(unsafe.SliceData(a))))
		case *uint32:
			numbers = append(numbers, uintptr(unsafe.Pointer(a)))
		case unsafe.Pointer:
			numbers = append(numbers, uintptr(a))
		default:
			panic(fmt.Sprintf("an argument of type %T", a))
		}
	}
	return numbers
}

// A socketScript runs commands, one a line. Sockets have names. A port that the kernel has chosen has
// the name of its socket.
//
//	NAME = socket inet|inet6|unix stream|dgram|seqpacket
//	NAME = accept NAME
//	NAME NAME = pipe | pair KIND
//	block NAME                       ends non-blocking mode
//	bind | connect | sendto NAME ADDRESS [TEXT]     an address is like 127.0.0.1:80, [::1]:NAME, /file or @abstract
//	listen NAME BACKLOG
//	name | peer NAME
//	write | send NAME TEXT           TEXT*N is repeated
//	read | recv | peek | trunc NAME SIZE      trunc is recv with MSG_TRUNC
//	fill NAME                        writes until it would block
//	drain NAME                       reads until it would block
//	count NAME                       the same for datagrams
//	shutdown NAME r|w|rw
//	close NAME
//	get NAME OPTION, set NAME OPTION VALUE...
//	wait NAME r|w                    until it is ready for that
//	ready NAME
//
// See [socketScript.messageCommand] and [socketScript.eventCommand] for more.
type socketScript struct {
	kernel    socketKernel
	directory string
	sockets   []scriptSocket // that are open, the oldest first
	closed    map[string]int // the ports of others
	filled    int
	words     []string
}

type scriptSocket struct {
	name             string
	fd, family, kind int
}

// TestSockets runs scripts on the kernel that runs the test and on a simulated one. The answers of
// the real one are in the file.
func TestSockets(t *testing.T) {
	datadriven.Walk(t, "testdata/sockets", func(t *testing.T, path string) {
		if strings.HasSuffix(path, "6") {
			if l, err := net.Listen("tcp6", "[::1]:0"); err != nil {
				t.Skip("this machine has no IPv6:", err)
			} else {
				l.Close()
			}
		}
		machine := newWorld(1).machines[1]
		machine.call(syscall.SYS_MKDIRAT, -100, []byte("/sockets\x00"), 0o777)
		actual := newSocketScript(realSockets{}, t.TempDir())
		simulated := newSocketScript(simulatedSockets{machine}, "/sockets")
		t.Cleanup(actual.closeAll)
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			want := actual.run(d.Input)
			if diff := cmp.Diff(strings.Split(want, "\n"), strings.Split(simulated.run(d.Input), "\n")); diff != "" {
				t.Errorf("%s: the real kernel (-) and the simulated one (+) differ:\n%s", d.Pos, diff)
			}
			return want
		})
	})
}

func newSocketScript(k socketKernel, directory string) *socketScript {
	return &socketScript{kernel: k, directory: directory, closed: map[string]int{}}
}

func (s *socketScript) closeAll() {
	for _, socket := range s.sockets {
		s.kernel.call(syscall.SYS_CLOSE, socket.fd)
	}
}

func (s *socketScript) run(input string) string {
	var b strings.Builder
	for line := range strings.Lines(input) {
		line = strings.TrimSpace(line)
		names, command, found := strings.Cut(line, " = ")
		if !found {
			names, command = "", line
		}
		s.words = strings.Fields(command)
		fmt.Fprintf(&b, "%s: %s\n", line, s.command(strings.Fields(names), s.next()))
	}
	return b.String()
}

func (s *socketScript) next() string {
	if len(s.words) == 0 {
		return ""
	}
	word := s.words[0]
	s.words = s.words[1:]
	return word
}

func (s *socketScript) number() int {
	n, _ := strconv.Atoi(s.next())
	return n
}

// text returns a text such as "hello" or "x*1000".
func (s *socketScript) text() []byte {
	text, count, repeated := strings.Cut(s.next(), "*")
	if n, _ := strconv.Atoi(count); repeated {
		text = strings.Repeat(text, n)
	}
	return []byte(text)
}

var (
	families = map[string]int{"inet": syscall.AF_INET, "inet6": syscall.AF_INET6, "unix": syscall.AF_UNIX, "none": 99}
	kinds    = map[string]int{"stream": syscall.SOCK_STREAM, "dgram": syscall.SOCK_DGRAM, "seqpacket": syscall.SOCK_SEQPACKET}
	halves   = map[string]int{"r": syscall.SHUT_RD, "w": syscall.SHUT_WR, "rw": syscall.SHUT_RDWR, "x": 3}
	options  = map[string][2]int{
		"error": {syscall.SOL_SOCKET, syscall.SO_ERROR}, "type": {syscall.SOL_SOCKET, syscall.SO_TYPE},
		"domain": {syscall.SOL_SOCKET, syscall.SO_DOMAIN}, "protocol": {syscall.SOL_SOCKET, syscall.SO_PROTOCOL},
		"listening": {syscall.SOL_SOCKET, syscall.SO_ACCEPTCONN},
		"reuseaddr": {syscall.SOL_SOCKET, syscall.SO_REUSEADDR}, "reuseport": {syscall.SOL_SOCKET, 15},
		"keepalive": {syscall.SOL_SOCKET, syscall.SO_KEEPALIVE}, "linger": {syscall.SOL_SOCKET, syscall.SO_LINGER},
		"broadcast": {syscall.SOL_SOCKET, syscall.SO_BROADCAST},
		"rcvbuf":    {syscall.SOL_SOCKET, syscall.SO_RCVBUF}, "sndbuf": {syscall.SOL_SOCKET, syscall.SO_SNDBUF},
		"nodelay": {syscall.IPPROTO_TCP, syscall.TCP_NODELAY}, "idle": {syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE},
		"interval": {syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL}, "count": {syscall.IPPROTO_TCP, syscall.TCP_KEEPCNT},
		"usertimeout": {syscall.IPPROTO_TCP, 18}, "v6only": {syscall.IPPROTO_IPV6, syscall.IPV6_V6ONLY},
		"ttl": {syscall.IPPROTO_IP, syscall.IP_TTL}, "unknown": {syscall.SOL_SOCKET, 9999},
		"rcvtimeo": {syscall.SOL_SOCKET, syscall.SO_RCVTIMEO}, "sndtimeo": {syscall.SOL_SOCKET, syscall.SO_SNDTIMEO},
		"rcvlowat": {syscall.SOL_SOCKET, syscall.SO_RCVLOWAT}, "passcred": {syscall.SOL_SOCKET, syscall.SO_PASSCRED},
		"timestamp": {syscall.SOL_SOCKET, syscall.SO_TIMESTAMP}, "freebind": {syscall.IPPROTO_IP, syscall.IP_FREEBIND},
		"cork": {syscall.IPPROTO_TCP, syscall.TCP_CORK}, "defer": {syscall.IPPROTO_TCP, syscall.TCP_DEFER_ACCEPT},
		"state": {syscall.IPPROTO_TCP, syscall.TCP_INFO}, "segment": {syscall.IPPROTO_UDP, 103},
		"tos": {syscall.IPPROTO_IP, syscall.IP_TOS}, "pktinfo": {syscall.IPPROTO_IP, syscall.IP_PKTINFO},
		"recvtos": {syscall.IPPROTO_IP, syscall.IP_RECVTOS}, "recvttl": {syscall.IPPROTO_IP, syscall.IP_RECVTTL},
		"discover": {syscall.IPPROTO_IP, syscall.IP_MTU_DISCOVER}, "mtu": {syscall.IPPROTO_IP, syscall.IP_MTU},
		"pktinfo6":   {syscall.IPPROTO_IPV6, syscall.IPV6_RECVPKTINFO},
		"tclass":     {syscall.IPPROTO_IPV6, syscall.IPV6_TCLASS},
		"recvtclass": {syscall.IPPROTO_IPV6, syscall.IPV6_RECVTCLASS},
		"recvhops":   {syscall.IPPROTO_IPV6, syscall.IPV6_RECVHOPLIMIT},
		"join":       {syscall.IPPROTO_IP, syscall.IP_ADD_MEMBERSHIP},
	}
)

func (s *socketScript) command(names []string, command string) string {
	if command == "socket" {
		family, kind := families[s.next()], kinds[s.next()]
		fd, errno := s.kernel.call(syscall.SYS_SOCKET, family, kind|syscall.SOCK_NONBLOCK|syscall.SOCK_CLOEXEC, s.number())
		return s.opened(scriptSocket{names[0], fd, family, kind}, errno)
	}
	if answer, ok := s.eventCommand(names, command); ok {
		return answer
	}
	if command == "pair" {
		both, kind := make([]byte, 8), kinds[s.next()]
		_, errno := s.kernel.call(syscall.SYS_SOCKETPAIR, syscall.AF_UNIX, kind|syscall.SOCK_NONBLOCK, 0, both)
		s.opened(scriptSocket{names[0], int(binary.NativeEndian.Uint32(both)), syscall.AF_UNIX, kind}, errno)
		return s.opened(scriptSocket{names[1], int(binary.NativeEndian.Uint32(both[4:])), syscall.AF_UNIX, kind}, errno)
	}
	if command == "pipe" {
		both := make([]byte, 8)
		_, errno := s.kernel.call(syscall.SYS_PIPE2, both, syscall.O_NONBLOCK)
		s.opened(scriptSocket{name: names[0], fd: int(binary.NativeEndian.Uint32(both))}, errno)
		return s.opened(scriptSocket{name: names[1], fd: int(binary.NativeEndian.Uint32(both[4:]))}, errno)
	}
	socket := scriptSocket{name: s.next(), fd: 1 << 19}
	i := s.index(socket.name)
	if i >= 0 {
		socket = s.sockets[i]
	}
	fd, family := socket.fd, socket.family
	switch command {
	case "accept":
		p, size := make([]byte, 128), uint32(128)
		accepted, errno := s.kernel.call(syscall.SYS_ACCEPT4, fd, p, &size, syscall.SOCK_NONBLOCK)
		if errno != 0 {
			return errno.Error()
		}
		return s.opened(scriptSocket{names[0], accepted, family, socket.kind}, 0) + " from " + s.show(p[:size], socket.kind)
	case "bind", "connect":
		a := s.address(s.next(), family)
		return s.answer(s.kernel.call(map[string]uintptr{"bind": syscall.SYS_BIND, "connect": syscall.SYS_CONNECT}[command], fd, a, len(a)))
	case "block":
		return s.answer(s.kernel.call(syscall.SYS_FCNTL, fd, syscall.F_SETFL, 0))
	case "sendmsg", "recvmsg", "sendmmsg", "recvmmsg":
		return s.messageCommand(names, command, socket)
	case "listen":
		return s.answer(s.kernel.call(syscall.SYS_LISTEN, fd, s.number()))
	case "name", "peer":
		p, size := make([]byte, 128), uint32(128)
		number := uintptr(syscall.SYS_GETSOCKNAME)
		if command == "peer" {
			number = syscall.SYS_GETPEERNAME
		}
		if _, errno := s.kernel.call(number, fd, p, &size); errno != 0 {
			return errno.Error()
		}
		return s.show(p[:size], socket.kind)
	case "shutdown":
		return s.answer(s.kernel.call(syscall.SYS_SHUTDOWN, fd, halves[s.next()]))
	case "close":
		if i < 0 {
			return s.answer(s.kernel.call(syscall.SYS_CLOSE, fd))
		}
		return s.close(i)
	case "get", "set":
		return s.option(command, fd)
	case "wait", "ready":
		read, write := s.kernel.ready(fd, (s.next() + " ")[0])
		if command == "wait" {
			return "ready"
		}
		return fmt.Sprintf("read %v, write %v", read, write)
	}
	return s.transfer(command, socket)
}

// opened gives a socket its name. The one that had it before is closed.
func (s *socketScript) opened(socket scriptSocket, errno syscall.Errno) string {
	if errno != 0 {
		return errno.Error()
	}
	if i := s.index(socket.name); i >= 0 {
		s.close(i)
	}
	s.sockets = append(s.sockets, socket)
	return "ok"
}

func (s *socketScript) index(name string) int {
	return slices.IndexFunc(s.sockets, func(socket scriptSocket) bool { return socket.name == name })
}

func (s *socketScript) close(i int) string {
	socket := s.sockets[i]
	s.closed[socket.name] = s.port(socket.fd)
	s.sockets = slices.Delete(s.sockets, i, i+1)
	return s.answer(s.kernel.call(syscall.SYS_CLOSE, socket.fd))
}

// port returns the port of a socket, 0 if it has none.
func (s *socketScript) port(fd int) int {
	p, size := make([]byte, 128), uint32(128)
	s.kernel.call(syscall.SYS_GETSOCKNAME, fd, p, &size)
	return int(binary.BigEndian.Uint16(p[2:]))
}

func (s *socketScript) answer(n int, errno syscall.Errno) string {
	if errno != 0 {
		return errno.Error()
	}
	return "ok"
}

func (s *socketScript) option(command string, fd int) string {
	o, ok := options[s.next()]
	if !ok {
		panic("no such option")
	}
	if command == "set" {
		var p []byte
		for len(s.words) > 0 {
			p = binary.NativeEndian.AppendUint32(p, uint32(s.number()))
		}
		return s.answer(s.kernel.call(syscall.SYS_SETSOCKOPT, fd, o[0], o[1], p, len(p)))
	}
	p, size := make([]byte, 16), uint32(16)
	if _, errno := s.kernel.call(syscall.SYS_GETSOCKOPT, fd, o[0], o[1], p, &size); errno != 0 {
		return errno.Error()
	}
	if o == options["state"] {
		return fmt.Sprint(p[0])
	}
	var values []string
	for ; size >= 4; size -= 4 {
		values = append(values, fmt.Sprint(int32(binary.NativeEndian.Uint32(p))))
		p = p[4:]
	}
	if o == options["error"] && values[0] != "0" {
		n, _ := strconv.Atoi(values[0])
		return syscall.Errno(n).Error()
	}
	return strings.Join(values, " ")
}

// transfer runs the commands that send or receive.
func (s *socketScript) transfer(command string, socket scriptSocket) string {
	fd, family := socket.fd, socket.family
	switch command {
	case "write", "send", "sendto":
		number, args := uintptr(syscall.SYS_SENDTO), []any{0, 0, 0}
		if command == "write" {
			number = syscall.SYS_WRITE
		} else if command == "sendto" {
			to := s.address(s.next(), family)
			args = []any{0, to, len(to)}
		}
		text := s.text()
		n, errno := s.kernel.call(number, append([]any{fd, text, len(text)}, args...)...)
		return sent(n, errno)
	case "read", "recv", "peek", "trunc":
		p, from, size := make([]byte, s.number()), make([]byte, 128), uint32(128)
		if command == "read" {
			n, errno := s.kernel.call(syscall.SYS_READ, fd, p, len(p))
			return received(p, n, errno)
		}
		flags := map[string]int{"peek": syscall.MSG_PEEK, "trunc": syscall.MSG_TRUNC}[command]
		n, errno := s.kernel.call(syscall.SYS_RECVFROM, fd, p, len(p), flags, from, &size)
		if errno != 0 || size == 0 {
			return received(p, n, errno)
		}
		return received(p, n, errno) + " from " + s.show(from[:size], socket.kind)
	case "fill":
		for s.filled = 0; ; {
			n, errno := s.kernel.call(syscall.SYS_WRITE, fd, make([]byte, 4096), 4096)
			if errno != 0 {
				return errno.Error()
			}
			s.filled += n
		}
	case "count":
		for n := 0; ; n++ {
			if _, errno := s.kernel.call(syscall.SYS_READ, fd, make([]byte, 1), 1); errno != 0 {
				return fmt.Sprint(n, " datagrams")
			}
		}
	case "drain":
		for {
			n, errno := s.kernel.call(syscall.SYS_READ, fd, make([]byte, 5000), 5000)
			if errno != 0 || n == 0 {
				return fmt.Sprintf("all is read: %v, %v", s.filled == 0, errno)
			}
			s.filled -= n
		}
	}
	return "unknown command"
}

func sent(n int, errno syscall.Errno) string {
	if errno != 0 {
		return errno.Error()
	}
	return fmt.Sprint(n)
}

func received(p []byte, n int, errno syscall.Errno) string {
	if errno != 0 {
		return errno.Error()
	}
	text := string(p[:min(n, len(p))])
	if len(text) > 20 {
		text = text[:20] + "..."
	}
	return fmt.Sprintf("%d %q", n, text)
}

// address returns the struct sockaddr for an address of a script.
func (s *socketScript) address(text string, family int) []byte {
	if text == "-" {
		return make([]byte, 16) // AF_UNSPEC
	}
	if text == "" || text[0] == '/' || text[0] == '@' {
		b := binary.NativeEndian.AppendUint16(nil, syscall.AF_UNIX)
		switch {
		case text == "":
			return b
		case text[0] == '@':
			return append(append(b, 0), s.directory+text...)
		}
		return append(append(b, filepath.Join(s.directory, text)...), 0)
	}
	host, port, _ := net.SplitHostPort(text)
	number, err := strconv.Atoi(port)
	if err != nil {
		number = s.closed[port]
		if i := s.index(port); i >= 0 {
			number = s.port(s.sockets[i].fd)
		}
	}
	ip := netip.MustParseAddr(host)
	if ip.Is4() && family != syscall.AF_INET6 {
		a := ip.As4()
		return sockaddr4(a[0], a[1], a[2], a[3], number)
	}
	b := binary.NativeEndian.AppendUint16(nil, syscall.AF_INET6)
	b = binary.BigEndian.AppendUint16(b, uint16(number))
	a := ip.As16()
	b = append(append(b, 0, 0, 0, 0), a[:]...)
	return append(b, 0, 0, 0, 0)
}

// show returns the text for a struct sockaddr of a kind of socket.
func (s *socketScript) show(b []byte, kind int) string {
	var ip netip.Addr
	switch family := binary.NativeEndian.Uint16(b); family {
	case syscall.AF_UNIX:
		path := strings.ReplaceAll(string(b[2:]), s.directory, "")
		return strconv.Quote(path)
	case syscall.AF_INET:
		ip = netip.AddrFrom4([4]byte(b[4:8]))
	default:
		ip = netip.AddrFrom16([16]byte(b[8:24]))
	}
	port := int(binary.BigEndian.Uint16(b[2:]))
	for _, socket := range s.sockets {
		if port != 0 && socket.kind == kind && s.port(socket.fd) == port {
			return net.JoinHostPort(ip.String(), socket.name)
		}
	}
	return net.JoinHostPort(ip.String(), strconv.Itoa(port))
}
