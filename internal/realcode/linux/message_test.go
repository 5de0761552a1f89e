//go:build linux && (amd64 || arm64)

package linux_test

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"strconv"
	"strings"
	"syscall"
	"unsafe"
)

var messageFlags = map[string]int{
	"+peek": syscall.MSG_PEEK, "+waitall": syscall.MSG_WAITALL, "+dontwait": syscall.MSG_DONTWAIT,
	"+trunc": syscall.MSG_TRUNC, "+more": syscall.MSG_MORE, "+oob": syscall.MSG_OOB, "+errqueue": syscall.MSG_ERRQUEUE,
	"+one": syscall.MSG_WAITFORONE, "+cloexec": syscall.MSG_CMSG_CLOEXEC,
}

type mmsghdr struct {
	syscall.Msghdr
	size uint32
}

// messageCommand runs these commands. A flag is like +peek. A control message is like tos=2 or rights=NAME.
//
//	sendmsg NAME ADDRESS|- TEXT... [FLAG...] [CONTROL...]    the texts are pieces of one message
//	sendmmsg NAME ADDRESS|- TEXT...                          each is a message
//	[NAME... =] recvmsg NAME SIZE [FLAG...] [room=N]         the names are for descriptors that arrive
//	recvmmsg NAME SIZE COUNT [FLAG...]
func (s *socketScript) messageCommand(names []string, command string, socket scriptSocket) string {
	flags, room := 0, 256
	var controls []byte
	var words []string
	for _, word := range s.words {
		key, value, isControl := strings.Cut(word, "=")
		switch {
		case word[0] == '+':
			flags |= messageFlags[word]
		case key == "room":
			room, _ = strconv.Atoi(value)
		case isControl:
			controls = s.appendControl(controls, key, value)
		default:
			words = append(words, word)
		}
	}
	s.words = words
	if strings.HasPrefix(command, "send") {
		return s.sendMessages(socket, command == "sendmmsg", flags, controls)
	}
	size, count := s.number(), s.number()
	list, data := make([]mmsghdr, count+1), make([][]byte, count+1)
	for i := range list {
		p, half := make([]byte, size), size/2
		vectors := []syscall.Iovec{{Base: &p[0], Len: uint64(half)}, {Base: &p[half], Len: uint64(size - half)}}
		data[i], list[i].Msghdr = p, syscall.Msghdr{Iov: &vectors[0], Iovlen: 2, Name: &make([]byte, 128)[0],
			Namelen: 128, Control: &make([]byte, room+1)[0], Controllen: uint64(room)}
	}
	number, args := uintptr(syscall.SYS_RECVMMSG), []any{socket.fd, unsafe.Pointer(&list[0]), count, flags, 0}
	if command == "recvmsg" {
		number, args[2] = syscall.SYS_RECVMSG, flags
	}
	n, errno := s.kernel.call(number, args...)
	if errno != 0 {
		return errno.Error()
	}
	if command == "recvmsg" {
		n, list[0].size = 1, uint32(n)
	}
	var answers []string
	for i, h := range list[:n] {
		answer := received(data[i], int(h.size), 0)
		if h.Namelen > 0 {
			answer += " from " + s.show(unsafe.Slice(h.Name, h.Namelen), socket.kind)
		}
		answer += fmt.Sprint(", flags ", h.Flags&^syscall.MSG_CMSG_CLOEXEC)
		answers = append(answers, answer+s.showControls(unsafe.Slice(h.Control, h.Controllen), names))
	}
	return strings.Join(answers, "; ")
}

func (s *socketScript) sendMessages(socket scriptSocket, several bool, flags int, controls []byte) string {
	h := syscall.Msghdr{Control: unsafe.SliceData(controls), Controllen: uint64(len(controls))}
	if to := s.next(); to != "-" {
		a := s.address(to, socket.family)
		h.Name, h.Namelen = unsafe.SliceData(a), uint32(len(a))
	}
	var vectors []syscall.Iovec
	for len(s.words) > 0 {
		text := s.text()
		vectors = append(vectors, syscall.Iovec{Base: unsafe.SliceData(text), Len: uint64(len(text))})
	}
	if !several {
		h.Iov, h.Iovlen = unsafe.SliceData(vectors), uint64(len(vectors))
		return sent(s.kernel.call(syscall.SYS_SENDMSG, socket.fd, unsafe.Pointer(&h), flags))
	}
	list := make([]mmsghdr, len(vectors))
	for i := range list {
		h.Iov, h.Iovlen = &vectors[i], 1
		list[i].Msghdr = h
	}
	answer := sent(s.kernel.call(sendmmsg, socket.fd, unsafe.Pointer(&list[0]), len(list), flags)) + ", sizes"
	for _, h := range list {
		answer += fmt.Sprint(" ", h.size)
	}
	return answer
}

func (s *socketScript) appendControl(b []byte, key, value string) []byte {
	kind := map[string][2]int{
		"rights": {syscall.SOL_SOCKET, syscall.SCM_RIGHTS}, "unknown": {syscall.SOL_SOCKET, 9999},
		"tos": {syscall.IPPROTO_IP, syscall.IP_TOS}, "ttl": {syscall.IPPROTO_IP, syscall.IP_TTL},
		"from": {syscall.IPPROTO_IP, syscall.IP_PKTINFO}, "segment": {syscall.IPPROTO_UDP, 103},
		"tclass": {syscall.IPPROTO_IPV6, syscall.IPV6_TCLASS}, "hops": {syscall.IPPROTO_IPV6, syscall.IPV6_HOPLIMIT},
	}[key]
	n, _ := strconv.Atoi(value)
	data := binary.NativeEndian.AppendUint32(nil, uint32(n))
	switch key {
	case "rights":
		data = nil
		for name := range strings.SplitSeq(value, ",") {
			data = binary.NativeEndian.AppendUint32(data, uint32(s.descriptor(name)))
		}
	case "segment":
		data = data[:2]
	case "from":
		data = append(append(data, netip.MustParseAddr(value).AsSlice()...), 0, 0, 0, 0)
	}
	b = binary.NativeEndian.AppendUint64(b, uint64(syscall.CmsgLen(len(data))))
	b = binary.NativeEndian.AppendUint32(binary.NativeEndian.AppendUint32(b, uint32(kind[0])), uint32(kind[1]))
	return append(append(b, data...), make([]byte, -len(data)&7)...)
}

// descriptor returns that of a name, and one that is not open for a name that nothing has.
func (s *socketScript) descriptor(name string) int {
	if i := s.index(name); i >= 0 {
		return s.sockets[i].fd
	}
	return 999
}

// showControls describes control messages, and gives names to the descriptors in them.
func (s *socketScript) showControls(b []byte, names []string) (text string) {
	controls, err := syscall.ParseSocketControlMessage(b)
	if err != nil {
		return err.Error()
	}
	for _, c := range controls {
		switch {
		case c.Header.Level != syscall.SOL_SOCKET:
			text += fmt.Sprintf(", control %d/%d %x", c.Header.Level, c.Header.Type, c.Data)
		case c.Header.Type == syscall.SCM_RIGHTS:
			numbers, _ := syscall.ParseUnixRights(&c)
			for i, fd := range numbers {
				s.opened(scriptSocket{name: names[i], fd: fd}, 0)
				flags, _ := s.kernel.call(syscall.SYS_FCNTL, fd, syscall.F_GETFD)
				text += fmt.Sprintf(", descriptor %s with flags %d", names[i], flags)
			}
		case c.Header.Type == syscall.SCM_CREDENTIALS:
			own, _ := s.kernel.call(syscall.SYS_GETPID)
			text += fmt.Sprint(", own credentials ", int(binary.NativeEndian.Uint32(c.Data)) == own)
		default:
			text += fmt.Sprintf(", control %d of %d bytes", c.Header.Type, len(c.Data))
		}
	}
	return text
}
