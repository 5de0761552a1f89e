//go:build linux && (amd64 || arm64)

package linux_test

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"
	"pgregory.net/rapid"
)

// TestNetwork runs scripts on three machines. A line is a command of a [socketScript] after the
// machine's number, or
//
//	run D
//	reboot N
//	time
//	cut | heal  loses all packets, or none
//	messages    how many messages there were so far
func TestNetwork(t *testing.T) {
	runNetwork(t, "testdata/network")
}

// TestOptionsOnNetwork has what the loopback interface of a real kernel can't show.
func TestOptionsOnNetwork(t *testing.T) { runNetwork(t, "testdata/network-options") }

func runNetwork(t *testing.T, path string) {
	datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
		w := newWorld(3)
		deliver := w.deliver
		scripts := make([]*socketScript, len(w.machines))
		for i, m := range w.machines {
			scripts[i] = newSocketScript(simulatedSockets{m}, "/")
		}
		var b strings.Builder
		for line := range strings.Lines(d.Input) {
			first, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
			switch first {
			case "run":
				d, _ := time.ParseDuration(rest)
				w.run(w.now + d)
			case "reboot":
				n, _ := strconv.Atoi(rest)
				w.machines[n].boot()
			case "time":
				fmt.Fprintln(&b, w.now)
			case "cut":
				w.deliver = func(int, int, any) []time.Duration { return nil }
			case "heal":
				w.deliver = deliver
			case "messages":
				fmt.Fprintf(&b, "%d messages\n", w.sent)
			default:
				n, _ := strconv.Atoi(first)
				fmt.Fprintf(&b, "%s %s", first, scripts[n].run(rest))
			}
		}
		return b.String()
	})
}

// A socket in blocking mode behaves like one of the real kernel: calls return when they are done,
// whatever the network does to the messages in the first 5 seconds.
func TestBlockingSockets(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := newWorld(2)
		random := rand.New(rand.NewPCG(1, rapid.Uint64().Draw(t, "seed")))
		loss := rapid.SampledFrom([]float64{0, 0.1, 0.3}).Draw(t, "loss")
		w.deliver = func(from, to int, packet any) []time.Duration {
			if w.now < 5*time.Second && random.Float64() < loss {
				return nil
			}
			return []time.Duration{time.Duration(random.Int64N(int64(20 * time.Millisecond)))}
		}
		local := rapid.Bool().Draw(t, "local")
		server, client := w.machines[1], w.machines[2]
		if local {
			client = server
		}
		data := make([]byte, rapid.SampledFrom([]int{1, 1000, 1_000_000}).Draw(t, "size"))
		for i := range data {
			data[i] = byte(random.Uint32())
		}
		do := func(m *machine, number uintptr, args ...any) int {
			n, errno := m.call(number, args...)
			if errno != 0 {
				t.Errorf("call %d: %v", number, errno)
			}
			return n
		}
		listener := do(server, syscall.SYS_SOCKET, syscall.AF_INET, syscall.SOCK_STREAM, 0)
		do(server, syscall.SYS_BIND, listener, sockaddr4(0, 0, 0, 0, 80), 16)
		do(server, syscall.SYS_LISTEN, listener, 1)
		server.start(func() { // sends back what it gets
			fd := do(server, syscall.SYS_ACCEPT4, listener, 0, 0, 0)
			p := make([]byte, 30_000)
			for {
				n := do(server, syscall.SYS_READ, fd, p, len(p))
				if n <= 0 {
					break
				}
				if sent := do(server, syscall.SYS_WRITE, fd, p, n); sent != n {
					t.Errorf("a write in blocking mode sent %d of %d bytes", sent, n)
				}
			}
			do(server, syscall.SYS_CLOSE, fd)
		})
		var answer []byte
		var end time.Duration
		client.start(func() {
			fd := do(client, syscall.SYS_SOCKET, syscall.AF_INET, syscall.SOCK_STREAM, 0)
			do(client, syscall.SYS_CONNECT, fd, sockaddr4(10, 0, 0, 1, 80), 16)
			client.start(func() {
				do(client, syscall.SYS_WRITE, fd, data, len(data))
				do(client, syscall.SYS_SHUTDOWN, fd, syscall.SHUT_WR)
			})
			p := make([]byte, 50_000)
			for n := 1; n > 0; {
				n = do(client, syscall.SYS_READ, fd, p, len(p))
				answer = append(answer, p[:max(n, 0)]...)
			}
			do(client, syscall.SYS_CLOSE, fd)
			end = w.now
		})
		w.run(time.Hour)
		if !bytes.Equal(answer, data) {
			t.Errorf("got %d bytes, want the %d that were sent", len(answer), len(data))
		}
		if local && (w.sent > 0 || end > 20*time.Millisecond || len(data) <= 1000 && end > 0) {
			t.Errorf("a machine and itself needed %d messages and %v", w.sent, end)
		}
	})
}
