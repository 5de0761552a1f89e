//go:build linux && (amd64 || arm64)

package linux_test

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// netlink makes the calls of [syscall.NetlinkRIB] and returns the messages.
func (m *machine) netlink(t *testing.T, kind int) (messages []syscall.NetlinkMessage) {
	fd, _ := m.call(syscall.SYS_SOCKET, syscall.AF_NETLINK, syscall.SOCK_RAW, syscall.NETLINK_ROUTE)
	local := make([]byte, syscall.SizeofSockaddrNetlink)
	binary.NativeEndian.PutUint16(local, syscall.AF_NETLINK)
	m.call(syscall.SYS_BIND, fd, local, len(local))
	request := make([]byte, 17)
	binary.NativeEndian.PutUint32(request, 17)
	binary.NativeEndian.PutUint16(request[4:], uint16(kind))
	binary.NativeEndian.PutUint16(request[6:], syscall.NLM_F_DUMP|syscall.NLM_F_REQUEST)
	binary.NativeEndian.PutUint32(request[8:], 1)
	if n, errno := m.call(syscall.SYS_SENDTO, fd, request, 17, 0, local, len(local)); n != 17 {
		t.Fatal(n, errno)
	}
	size := uint32(len(local))
	m.call(syscall.SYS_GETSOCKNAME, fd, local, &size)
	for {
		p := make([]byte, 4096)
		n, errno := m.call(syscall.SYS_RECVFROM, fd, p, len(p), 0, 0, 0)
		if errno != 0 {
			t.Fatal(errno)
		}
		got, err := syscall.ParseNetlinkMessage(p[:n])
		if err != nil {
			t.Fatal(err)
		}
		for _, g := range got {
			if g.Header.Seq != 1 || g.Header.Pid != binary.NativeEndian.Uint32(local[4:]) {
				t.Fatalf("header %+v for another one than %v", g.Header, local)
			}
			if g.Header.Type == syscall.NLMSG_DONE {
				return messages
			}
			messages = append(messages, g)
		}
	}
}

func TestInterfaces(t *testing.T) {
	m := newWorld(2).machines[2]
	var b strings.Builder
	for _, kind := range []int{syscall.RTM_GETLINK, syscall.RTM_GETADDR} {
		for _, message := range m.netlink(t, kind) {
			attributes, err := syscall.ParseNetlinkRouteAttr(&message)
			if err != nil {
				t.Fatal(err)
			}
			for _, a := range attributes {
				switch {
				case kind == syscall.RTM_GETADDR && a.Attr.Type == syscall.IFA_ADDRESS:
					ip, _ := netip.AddrFromSlice(a.Value)
					fmt.Fprintf(&b, "interface %d: %v/%d\n", message.Data[4], ip, message.Data[1])
				case kind == syscall.RTM_GETLINK && a.Attr.Type == syscall.IFLA_IFNAME:
					fmt.Fprintf(&b, "interface %d: %s\n", message.Data[4], a.Value[:len(a.Value)-1])
				}
			}
		}
	}
	want := `interface 1: lo
interface 2: eth0
interface 1: 127.0.0.1/8
interface 2: 10.0.0.2/16
interface 1: ::1/128
interface 2: fd00::2/64
`
	if diff := cmp.Diff(want, b.String()); diff != "" {
		t.Error(diff)
	}
}
