//go:build linux && (amd64 || arm64) && (long || slow)

package machinetest

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"seedbed.example/internal/run/faults"
	"seedbed.example/sim"
)

var firstServer = []sim.NodeID{1}

// replacement takes node 1 down in the second second, and lets it come back with a new address.
func replacement(end faults.Fault, unreachable bool) faults.Plan {
	return faults.Plan{
		{Fault: faults.NewAddress{Node: 1, Unreachable: unreachable}}, {Fault: faults.NXDomain{Node: 1}},
		{At: time.Second, For: time.Second, Fault: end},
	}
}

func TestServerComesBackWithANewAddress(t *testing.T) {
	bothWays(t, func(t *testing.T, add addPeer) {
		for _, test := range []struct {
			plan faults.Plan
			old  string
		}{
			{replacement(faults.Crash{Nodes: firstServer}, false), "connection timed out 2m7s"},
			{replacement(faults.Kill{Nodes: firstServer}, true), "no route to host 3s"},
			{replacement(faults.Stop{Node: 1, Grace: faults.Duration(time.Second)}, false), "connection timed out 2m7s"},
		} {
			linesOf := func(node sim.NodeID) []string {
				return run(t, 3*time.Minute, func(w *sim.World) sim.NodeID {
					add(w, "server", "identify")
					add(w, "asker", "locate")
					faults.Inject(w, w.Servers(), test.plan)
					return node
				})
			}
			contains(t, strings.Join(linesOf(1), "\n"), "10.0.0.1/16 10.0.0.1", "10.0.200.1/16 10.0.200.1")
			equal(t, linesOf(2),
				"no such host true", "10.0.0.1:7000 connect: "+test.old, "10.0.200.1:7000 <nil> 0s", "the program has ended")
		}
	})
}

func TestLiteralAddressKeepsWorking(t *testing.T) {
	for _, test := range []struct {
		listens  string
		firstUse time.Duration
		env      []string
		want     string
	}{
		{":7000", time.Second / 2, nil, "10.0.0.1:7000"},
		{":7000", 3 * time.Second, []string{"PEER=tcp://10.0.0.1:7000"}, "10.0.0.1:7000"},
		{"server:7000", 3 * time.Second, []string{"OTHER=10.0.0.11"}, "10.0.200.1:7000"},
		{"10.0.0.1:7000", 3 * time.Second, nil, "10.0.200.1:7000"},
	} {
		lines := run(t, 10*time.Second, func(w *sim.World) sim.NodeID {
			w.Machine("server", func() { panic(http.ListenAndServe(test.listens, nil)) })
			id := w.MachineWith("asker", func() {
				for _, pause := range []time.Duration{test.firstUse, 3 * time.Second} {
					time.Sleep(pause)
					conn, err := net.DialTimeout("tcp", "10.0.0.1:7000", time.Second)
					if err != nil {
						panic(err)
					}
					fmt.Println(conn.RemoteAddr())
				}
			}, sim.Command{Env: test.env})
			faults.Inject(w, w.Servers(), replacement(faults.Crash{Nodes: firstServer}, false))
			return id
		})
		equal(t, lines, test.want, test.want, "the program has ended")
	}
}

// The times follow from the defaults in tcp(7), and from Go's keep-alive: 9 probes, 15 s apart, after 15 s.
func TestDeadConnectionEndsAsOnLinux(t *testing.T) {
	userTimeout := func(_, _ string, c syscall.RawConn) error {
		const tcpUserTimeout = 18
		return c.Control(func(fd uintptr) { syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, tcpUserTimeout, 20_000) })
	}
	for _, test := range []struct {
		dialer net.Dialer
		writes bool
		want   string
	}{
		{net.Dialer{}, true, "read: connection timed out 15m30s"},
		{net.Dialer{}, false, "read: connection timed out 2m30s"},
		{net.Dialer{Control: userTimeout}, true, "read: connection timed out 20s"},
		{net.Dialer{Control: userTimeout}, false, "read: connection timed out 30s"},
		{net.Dialer{KeepAlive: -1}, false, "i/o timeout 1h0m0s"},
	} {
		lines := run(t, 2*time.Hour, func(w *sim.World) sim.NodeID {
			w.Machine("server", func() {
				listener, _ := net.Listen("tcp", ":7000")
				for {
					conn, _ := listener.Accept()
					fmt.Fprintln(conn, "hello")
				}
			})
			id := w.Machine("asker", func() {
				conn, _ := test.dialer.Dial("tcp", "server:7000")
				began := time.Now()
				conn.SetDeadline(began.Add(time.Hour))
				time.Sleep(2 * time.Second)
				fmt.Println(ask(dial()))
				if test.writes {
					fmt.Fprintln(conn)
				}
				_, err := conn.Read(make([]byte, 1))
				fmt.Println(errors.Unwrap(err), time.Since(began).Round(10*time.Second))
			})
			faults.Inject(w, w.Servers(), faults.Plan{{For: time.Second, Fault: faults.Blackhole{Node: 1, When: "sends", Times: 1}}})
			return id
		})
		equal(t, lines, "hello", test.want, "the program has ended")
	}
}
